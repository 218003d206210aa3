/** What the theater's door would do with one job's tickets, under two ways of numbering them. */
import type { Tickets } from "../../../protocols/message-queue/deliveries.ts";
import {
  At,
  Bubble,
  Chip,
  color,
  EDGE,
  Person,
  SCENERY,
  Text,
  tint,
  type Drawing,
  type Hue,
  type Mood,
  type PictureProps,
} from "../kit/index.ts";
import { Skyline } from "./parts/Backdrops.tsx";
import { lookOfFan } from "./parts/Theater.tsx";

const FIRST_NUMBER = 101;
/** How far the friend's look is from the fan's, so that they never match. */
const FRIEND = 6;
/** The friend takes this many µs to carry the spare ticket to the door. */
const WALK = 200_000;
const STUB = "M-34 -18 H34 v11 a7 7 0 0 0 0 14 v11 H-34 v-11 a7 7 0 0 0 0 -14 Z";

interface HolderProps {
  readonly name: string;
  readonly look: number;
  readonly ticket: number | null;
  readonly mood: Mood;
  /** How far the person leans, in degrees. */
  readonly lean: number;
  readonly isWide: boolean;
}

/** Draws someone who stands on y = 0 and holds up a ticket. */
function Holder({ name, look, ticket, mood, lean, isWide }: HolderProps) {
  const size = isWide ? 104 : 66;
  const hue: Hue = ticket === FIRST_NUMBER ? "orange" : "purple";
  return (
    <>
      <At y={-20 - lean / 2} rotate={lean}>
        <Person id={name} look={look} y={-size / 2} size={size} mood={mood} />
      </At>
      <Text y={-8} text={name} />
      {ticket !== null && (
        <At y={isWide ? -38 : -30}>
          <path
            d={STUB}
            transform={isWide ? undefined : "scale(0.8 0.65)"}
            strokeWidth={2}
            style={{ fill: tint(hue, 0.3), stroke: color(hue) }}
          />
          <Text text={`#${ticket}`} size={isWide ? 19 : 14} weight={800} />
        </At>
      )}
    </>
  );
}

/** Draws a theater seat that stands on y = 0. */
function Seat() {
  return (
    <g strokeWidth={2.5} style={{ fill: color("purple"), stroke: EDGE }}>
      <rect x={-58} y={-116} width={116} height={116} rx={26} />
      <rect x={-76} y={-48} width={24} height={48} rx={10} />
      <rect x={52} y={-48} width={24} height={48} rx={10} />
    </g>
  );
}

function Entrance({
  facts: { fan, tickets },
  width,
  height,
  time,
  isIdempotent,
}: PictureProps<Tickets> & { readonly isIdempotent: boolean }) {
  const isWide = width > 500;
  const [top, floor] = [isWide ? 34 : 26, height - 8];
  const hasSpare = tickets.length > 1;
  const walked = Math.min(1, (time - (tickets[1] ?? time)) / WALK);
  const isChecked = walked === 1;
  const isInside = isChecked && !isIdempotent;
  const spare = isIdempotent ? FIRST_NUMBER : FIRST_NUMBER + 1;
  const seat = 0.76 * width;
  const squeeze = isInside ? (isWide ? 36 : 29) : 0;
  const verdict = isIdempotent ? "One person, one seat" : "Two people, one seat!";
  return (
    <>
      <Text
        x={8}
        y={top / 2 + 1}
        anchor="start"
        size={isWide ? 18 : 14}
        weight={800}
        text={
          isIdempotent
            ? "Idempotent: the number comes from the order"
            : "Not idempotent: each email gets a new number"
        }
      />
      <rect
        y={top}
        width={width / 2}
        height={height - top - 4}
        rx={8}
        style={{ fill: SCENERY.night }}
      />
      <rect
        x={0.45 * width}
        y={top}
        width={0.55 * width}
        height={height - top - 4}
        rx={8}
        style={{ fill: SCENERY.velvet }}
      />
      <rect y={height - 26} width={width} height={22} style={{ fill: SCENERY.stone }} />
      <At x={4} y={height - 26} scale={width / 440} opacity={0.35}>
        <Skyline />
      </At>
      <At x={0.45 * width} y={height - 4} scale={(height - top - 4) / 180}>
        <g strokeWidth={2.5} style={{ stroke: EDGE }}>
          <rect x={-46} y={-180} width={92} height={180} style={{ fill: SCENERY.wood }} />
          <path d="M-34 0 V-100 a34 34 0 0 1 68 0 V0 Z" style={{ fill: SCENERY.sun }} />
          <circle
            cy={-157}
            r={12}
            style={{ fill: color(isInside ? "good" : isChecked ? "warning" : "gray") }}
          />
          <At x={-34} y={-55} rotate={isInside ? -65 : 0}>
            <rect y={-5} width={70} height={10} rx={5} style={{ fill: color("warning") }} />
          </At>
        </g>
      </At>
      <At x={seat} y={floor - 18} scale={isWide ? 1 : 0.66}>
        <Seat />
      </At>
      <At x={tickets.length > 0 ? seat + squeeze : 0.28 * width} y={floor}>
        <Holder
          name={fan}
          look={lookOfFan(fan)}
          ticket={tickets.length > 0 ? FIRST_NUMBER : null}
          mood={isInside ? "worried" : "happy"}
          lean={isInside ? 20 : 0}
          isWide={isWide}
        />
      </At>
      <At x={isInside ? seat - squeeze : (0.1 + 0.15 * walked) * width} y={floor}>
        <Holder
          name="Her friend"
          look={lookOfFan(fan) + FRIEND}
          ticket={hasSpare ? spare : null}
          mood={isInside ? "happy" : isChecked ? "worried" : "neutral"}
          lean={isInside ? 12 : 0}
          isWide={isWide}
        />
      </At>
      {isChecked && isIdempotent && (
        <Bubble
          x={0.45 * width - (isWide ? 22 : 16)}
          y={top + 24}
          side="left"
          text={`Nice try.${isWide ? " " : "\n"}#${FIRST_NUMBER} is already in.`}
          size={isWide ? 18 : 13}
        />
      )}
      {isChecked && (
        <Chip
          x={seat}
          y={top + (isWide ? 23 : 18)}
          text={verdict}
          hue={isIdempotent ? "good" : "bad"}
          look="solid"
          size={isWide ? 18 : 13}
        />
      )}
    </>
  );
}

function Picture(props: PictureProps<Tickets>) {
  const height = props.height / 2;
  return [false, true].map((isIdempotent, i) => (
    <At key={i} y={i * height}>
      <Entrance {...props} height={height} isIdempotent={isIdempotent} />
    </At>
  ));
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { fan, tickets } }) =>
    tickets.length > 1
      ? `With a new number, ${fan}’s spare ticket would let her friend in. With the same number, it wouldn’t.`
      : `${fan} has no spare ticket yet.`,
  Picture,
} satisfies Drawing<Tickets>;
