/** A column above each service shows the trips that it booked, and the ones that it refused. */
import type { Funnel } from "../../../protocols/saga/funnel.ts";
import {
  At,
  Chip,
  color,
  Handle,
  SCENERY,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";
import { Booking } from "./parts/Bookings.tsx";

function summaryOf({ stops }: Funnel): string {
  const booked = stops.at(-1)?.booked ?? 0;
  const ended = stops.reduce((sum, { refused }) => sum + refused, booked);
  return `${booked} of ${ended} trips booked`;
}

function Picture({ facts, width, height }: PictureProps<Funnel>) {
  const isNarrow = width < 500;
  const margin = isNarrow ? 48 : 76;
  const column = (width - margin) / facts.stops.length;
  const scale = Math.min(1, column / 175);
  const ground = height - 56;
  const [top, base] = [isNarrow ? 82 : 96, ground - 100 * scale - 4];
  const most = Math.max(10, ...facts.stops.map(({ booked, refused }) => booked + refused));
  const [unit, half] = [(base - top) / most, 0.36 * column];
  const edge = margin + column / 2 - half;
  /** Returns how far down the first column a failure rate reaches, on average. */
  const levelOf = (percent: number) => top + ((base - top) * percent) / 100;
  const level = levelOf(facts.failureRate);
  // Every column has its own line, and the first one stays attached to the handle.
  const averages = facts.stops.map(({ booked, refused }, i) =>
    i === 0 ? level : base - unit * (booked + refused) * (1 - facts.failureRate / 100),
  );
  const undone = facts.stops.slice(1).map(({ refused }) => refused);
  return (
    <>
      <rect width={width} height={height} style={{ fill: SCENERY.sky }} />
      <rect y={ground - 20} width={width} height={76} style={{ fill: SCENERY.grass }} />
      <Chip
        x={width / 2}
        y={26}
        text={summaryOf(facts)}
        hue="good"
        look="solid"
        size={isNarrow ? 16 : 22}
      />
      <Text
        x={width / 2}
        y={isNarrow ? 49 : 56}
        text={`On average: ${facts.stops.map(() => (100 - facts.failureRate) / 100).join(" × ")} ≈ ${Math.round(100 * (1 - facts.failureRate / 100) ** facts.stops.length)}%`}
        size={isNarrow ? 13 : 16}
        weight={500}
      />
      {facts.stops.map(({ id, booked, refused }, i) => (
        <At key={id} x={margin + column * (i + 0.5)}>
          <g strokeWidth={1.5}>
            <rect
              x={-half}
              y={base - unit * booked}
              width={2 * half}
              height={unit * booked}
              style={{ fill: tint("good", 0.35), stroke: color("good") }}
            />
            <rect
              x={-half}
              y={base - unit * (booked + refused)}
              width={2 * half}
              height={unit * refused}
              style={{ fill: tint("bad", 0.45), stroke: color("bad") }}
            />
          </g>
          {refused > 0 && (
            <Text
              y={base - unit * (booked + refused) - 11}
              text={isNarrow ? `−${refused}` : `${refused} refused`}
              hue="bad"
              size={15}
            />
          )}
          {unit * booked > 22 && (
            <Text
              y={base - (unit * booked) / 2}
              text={isNarrow ? `${booked}` : `${booked} booked`}
              size={16}
            />
          )}
          <At y={ground}>
            <Booking index={i} guests={[]} scale={scale} />
            <Text y={12} text={id} size={isNarrow ? 13 : 16} />
          </At>
        </At>
      ))}
      <path
        d={averages.map((y, i) => `M${edge + column * i} ${y} h${2 * half}`).join(" ")}
        strokeWidth={2.5}
        strokeDasharray="6 5"
        style={{ stroke: color("bad") }}
      />
      <Text
        x={edge - 20}
        y={level}
        anchor="end"
        text={`${facts.failureRate}%\nfail`}
        hue="bad"
        size={isNarrow ? 14 : 20}
      />
      <Handle setting="set failures" at={(percent) => [edge - 4, levelOf(percent)]} />
      <Chip
        x={width / 2}
        y={height - 17}
        text={`Trips to compensate: ${undone.reduce((sum, count) => sum + count, 0)}`}
        hue="blue"
        size={isNarrow ? 13 : 15}
      />
    </>
  );
}

export default {
  sizes: [
    [720, 450],
    [370, 330],
  ],
  describe: ({ facts }) => `${summaryOf(facts)}.`,
  Picture,
} satisfies Drawing<Funnel>;
