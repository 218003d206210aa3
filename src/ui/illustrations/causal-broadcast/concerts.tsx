/** The shows on Thursday and Friday, with everyone who has a ticket. */
import type { Concerts, Phone } from "../../../protocols/causal-broadcast/phones.ts";
import {
  At,
  Chip,
  EDGE,
  Emblem,
  Person,
  SCENERY,
  Text,
  useEnvironment,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { moodOf } from "./parts/Handset.tsx";
import { hueFor } from "./parts/Messages.tsx";
import { Race, RACE } from "./parts/Race.tsx";

const DAYS = ["Thursday", "Friday"];

interface HallProps {
  readonly day: string;
  readonly guests: readonly Phone[];
  /** Whether someone is still standing between the halls. */
  readonly isUndecided: boolean;
  readonly width: number;
  readonly height: number;
}

/** Draws a stage with its curtains and its audience, from the middle of its top edge. */
function Hall({ day, guests, isUndecided, width, height }: HallProps) {
  const { isForChild } = useEnvironment();
  const half = width / 2;
  // A wide strip has a higher stage, which leaves room for the audience below it.
  const stage = (height > 150 && height < 250 ? 0.46 : 0.58) * height;
  const size = Math.min(0.36 * width, 0.38 * height);
  const act = Math.min(0.26 * width, 0.28 * height);
  const hasBand = !isForChild && guests.length > 0 && height > 250;
  const prop = hasBand ? 0.75 * act : act;
  // In the smallest hall, the audience would cover the acts.
  const acts = height < 150 ? [] : isForChild ? ["lion", "frog"] : ["guitar", "drum"];
  return (
    <At opacity={guests.length > 0 ? 1 : 0.6}>
      <g strokeWidth={2} style={{ stroke: EDGE }}>
        <rect x={-half} width={width} height={height} rx={6} style={{ fill: SCENERY.night }} />
        {guests.length > 0 && (
          <path
            d={`M-10 10 h20 L${0.7 * half} ${stage} H${-0.7 * half} Z`}
            stroke="none"
            style={{ fill: SCENERY.sun }}
          />
        )}
        <rect
          x={-half}
          y={stage}
          width={width}
          height={0.07 * height}
          style={{ fill: SCENERY.wood }}
        />
        {[-1, 1].map((side) => (
          <path
            key={side}
            d={`M${half} 0 H${0.3 * half} Q${0.4 * half} ${0.5 * stage} ${0.88 * half} ${0.62 * stage} L${0.76 * half} ${stage} H${half} Z`}
            transform={`scale(${side} 1)`}
            style={{ fill: SCENERY.velvet }}
          />
        ))}
      </g>
      {acts.map((name, i) => (
        <At key={name} x={(i - 0.5) * 1.2 * act} y={stage}>
          {hasBand && <Person look={5 - i} mood="happy" y={-0.7 * act} size={1.4 * act} />}
          <Emblem name={name} y={-prop / 2} size={prop} />
        </At>
      ))}
      {hasBand && !isUndecided && (
        <Text y={stage + 0.035 * height} text="The band" size={width > 200 ? 16 : 13} />
      )}
      <Chip y={18} text={day} hue="ink" look="solid" size={width > 200 ? 18 : 13} />
      {guests.length === 0 && !isUndecided && <Text y={0.82 * height} text="no one" />}
      {guests.map((guest, i) => (
        <At
          key={guest.id}
          x={(i - (guests.length - 1) / 2) * 0.86 * size}
          y={height - size / 2 - 16}
        >
          <Person id={guest.id} size={size} shirt={hueFor(guest.id)} mood={moodOf(guest)} />
          <Text y={size / 2 + 7} text={guest.id} size={13} />
        </At>
      ))}
    </At>
  );
}

/** Draws the last member between the halls, with the message that she's holding back and the one on its way to her. */
function Undecided({ facts, messages, width, height }: PictureProps<Concerts>) {
  const {
    id,
    held: [held],
  } = facts.phones.at(-1)!;
  const [size, font] = [0.175 * width, width > 500 ? 20 : 13];
  const y = height - size / 2 - 19;
  const coming = messages.find(({ to, fate }) => to === id && fate === "flying");
  const post = facts.mail.find((one) => one.id === coming?.id)?.post;
  return (
    <At x={width / 2}>
      <Person id={id} y={y} size={size} shirt={hueFor(id)} mood="neutral" />
      <Chip y={y + size / 2 + 6} text={id} size={13} />
      {held && (
        <At x={-size / 2 - 3.2 * font} y={y}>
          <Text y={-1.6 * font} text="held back" size={font} />
          <Chip text={held.text} hue={hueFor(held.sender)} look="open" size={font} />
        </At>
      )}
      {coming && post && (
        <Chip
          x={Math.min(1, 2 * (1 - coming.progress)) * 0.38 * width}
          y={0.615 * height}
          text={post.text}
          points="left"
          hue={hueFor(post.sender)}
          look="solid"
          size={font}
        />
      )}
    </At>
  );
}

function Picture(props: PictureProps<Concerts>) {
  const { facts, width, height } = props;
  const [isStrip, isWide] = [height < 250, width > 500];
  // In a strip, the race goes to the left of the halls if there's room, and otherwise above them.
  const left = isStrip && isWide ? RACE.width + 6 : 0;
  const top = isStrip && !isWide ? RACE.height : 0;
  const isUndecided = !isStrip && facts.phones.at(-1)!.ticket === null;
  const hall = (width - left) / DAYS.length;
  return (
    <>
      <rect width={width} height={height} style={{ fill: SCENERY.sky }} />
      {DAYS.map((day, i) => (
        <At key={day} x={left + (i + 0.5) * hall} y={top + 3}>
          <Hall
            day={day}
            isUndecided={isUndecided}
            guests={facts.phones.filter(({ ticket }) => ticket?.day === day).toReversed()}
            width={hall - 6}
            height={height - top - 6}
          />
        </At>
      ))}
      {isUndecided && <Undecided {...props} />}
      {isStrip && <Race {...props} />}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [720, 180],
    [370, 330],
    [360, 170],
  ],
  describe: ({ facts }) =>
    facts.phones
      .map(({ id, ticket }) => (ticket ? `${id} goes on ${ticket.day}.` : `${id} has no ticket.`))
      .join(" "),
  Picture,
} satisfies Drawing<Concerts>;
