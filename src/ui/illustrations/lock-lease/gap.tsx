/** A timeline of one lease, with the gap between its holder's last check and the arrival of her write. */
import type { Gap } from "../../../protocols/lease-lock/depot.ts";
import {
  Arrow,
  At,
  Bubble,
  Chip,
  EDGE,
  Emblem,
  Person,
  SCENERY,
  Scenery,
  Text,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Ice, seconds } from "./parts/Props.tsx";

/** The time that the picture covers, in simulated µs. */
const SPAN = 6_300_000;

function Picture({ facts, width, height, time }: PictureProps<Gap>) {
  const { client, granted, checked, ended, paused, resumed, arrived, isAccepted, lease } = facts;
  if (granted === null || client === null)
    return <Text x={width / 2} y={height / 2} text="No one has the lock yet." hue="gray" />;
  const [size, font] = width > 500 ? [130, 22] : [76, 14];
  const xOf = (at: number) => 14 + Math.min(1, (at - granted) / SPAN) * (width - size);
  const now = arrived ?? time;
  const [deck, end, x] = [0.52 * height, xOf(ended ?? granted + lease), xOf(now)];
  const isLate = x > end;
  const isFrozen = paused !== null && resumed === null;
  // Her earlier self appears once she has moved out of its way.
  const isPastCheck = checked !== null && x - xOf(checked) > size;
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.night} />
      <Scenery y={0.7 * height} width={width} height={0.3 * height} fill={SCENERY.water} />
      {isLate && <Emblem name="shark" x={xOf(Infinity)} y={0.72 * height} size={0.8 * size} />}
      {checked !== null && (
        <At x={xOf(checked)} y={deck}>
          <At y={-size / 2} opacity={isPastCheck ? 0.55 : 0}>
            <Person id={client} size={size} mood="happy" />
          </At>
          <Bubble y={-1.1 * size} text={"I check:\nplenty of time!"} hue="good" size={font} />
        </At>
      )}
      {paused !== null && resumed !== null && (
        <At x={xOf((paused + resumed) / 2)} y={deck - size / 2}>
          <At opacity={0.7}>
            <Person id={client} size={size} mood="asleep" />
            <Ice size={size} />
          </At>
          <Chip
            y={-0.6 * size - font}
            text={`frozen ${seconds(resumed - paused)}`}
            hue="cyan"
            size={font}
          />
        </At>
      )}
      <At x={x} y={deck - size / 2}>
        <Person id={client} size={size} mood={isFrozen ? "asleep" : isLate ? "worried" : "happy"} />
        {isFrozen && <Ice size={size} />}
        {arrived !== null && (
          <Bubble
            y={-0.6 * size}
            text={`My write\n${isAccepted ? "arrives" : "fails"}.`}
            hue={isLate ? "bad" : "good"}
            size={font}
          />
        )}
      </At>
      <g strokeWidth={2.5} style={{ fill: SCENERY.wood, stroke: EDGE }}>
        {[20, end / 2, end - 20].map((post, i) => (
          <rect key={i} x={post} y={deck} width={14} height={0.24 * height} />
        ))}
        <rect x={14} y={deck} width={Math.max(0, end - 14)} height={2 * font} rx={4} />
      </g>
      <Text x={24} y={deck + font} anchor="start" text={`${client}’s lease`} size={font} />
      <Text x={end - 8} y={deck + font} anchor="end" text="expires" size={font} />
      {isPastCheck && (
        <>
          <Arrow from={[xOf(checked), 0.9 * height]} to={[x, 0.9 * height]} hue="ink" width={4} />
          <Chip
            x={(xOf(checked) + x) / 2}
            y={0.9 * height}
            text={`${seconds(now - checked)} later`}
            size={font}
          />
        </>
      )}
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts: { ended, arrived } }) =>
    arrived === null
      ? "The write hasn’t arrived yet."
      : `The write arrived ${ended !== null && ended < arrived ? "after" : "before"} the lease ended.`,
  Picture,
} satisfies Drawing<Gap>;
