/** A timeline with a row for each server. A gap between crowns is an outage, and an overlap is a split brain. */
import type { Reigns } from "../../../protocols/fenced-failover/pictures.ts";
import {
  Chip,
  color,
  Crown,
  FAINT,
  SCENERY,
  Text,
  tint,
  type Drawing,
  type PictureProps,
} from "../kit/index.ts";

/** The timeline covers at least this much of a run, in simulated µs. */
const MIN_SPAN = 9e6;
/** The left edge of the rows, and the space above and below them. */
const [LEFT, TOP, BOTTOM] = [34, 30, 46];

function Picture({
  facts: { servers, periods, fault },
  width,
  height,
  time,
}: PictureProps<Reigns>) {
  const span = Math.max(MIN_SPAN, time);
  const xOf = (at: number) => LEFT + ((width - LEFT - 16) * at) / span;
  const row = (height - TOP - BOTTOM) / servers.length;
  const foot = height - BOTTOM;
  const spans = periods.map(({ from, primaries }, i) => {
    const x = xOf(from);
    return {
      x,
      length: Math.max(0, xOf(periods[i + 1]?.from ?? time) - x),
      primaries,
      before: periods[i - 1]?.primaries ?? [],
    };
  });
  const problems = spans.filter(({ primaries }) => primaries.length !== 1);
  const worst = problems.toSorted((a, b) => b.length - a.length)[0];
  return (
    <>
      <rect width={width} height={height} rx={12} style={{ fill: SCENERY.wall }} />
      {problems.map(({ x, length }) => (
        <rect
          key={x}
          x={x}
          y={TOP - 8}
          width={length}
          height={foot - TOP + 8}
          style={{ fill: tint("bad", 0.25) }}
        />
      ))}
      {servers.map((id, i) => {
        const y = TOP + (i + 0.5) * row;
        const own = spans.filter(({ primaries }) => primaries.includes(id));
        return (
          <g key={id}>
            <Text x={LEFT / 2} y={y} text={id} size={16} />
            <path d={`M${LEFT} ${y} H${xOf(span)}`} strokeWidth={2} style={{ stroke: FAINT }} />
            {own.map(({ x, length }) => (
              <rect
                key={x}
                x={x}
                y={y - 0.36 * row}
                width={length + 0.5}
                height={0.72 * row}
                style={{ fill: tint("orange", 0.6) }}
              />
            ))}
            {own
              .filter(({ before }) => !before.includes(id))
              .map(({ x }) => (
                <Crown key={x} x={x + 0.45 * row} y={y} size={0.7 * row} />
              ))}
          </g>
        );
      })}
      {worst && (
        <Chip
          x={worst.x + worst.length / 2}
          y={14}
          text={worst.primaries.length === 0 ? "Outage" : "Split brain"}
          hue="bad"
          look="solid"
          size={14}
        />
      )}
      {fault && (
        <>
          <path
            d={`M${xOf(fault.from)} ${TOP} V${foot + 8} H${xOf(fault.to ?? time)} ${fault.to === null ? "" : `V${TOP}`}`}
            strokeWidth={2}
            strokeDasharray="5 4"
            style={{ fill: "none", stroke: color("ink") }}
          />
          <Chip
            x={xOf(fault.from) + 3}
            y={foot + 12}
            anchor="start"
            text={fault.type === "crash" ? "crashed" : "cut off"}
            size={13}
          />
        </>
      )}
      {[0, 1, 2, 3].map((third) => (
        <Text
          key={third}
          x={xOf((span * third) / 3)}
          y={height - 11}
          text={`${Math.round((span * third) / 3e6)} s`}
          size={13}
          hue="gray"
        />
      ))}
    </>
  );
}

export default {
  sizes: [
    [720, 190],
    [360, 170],
  ],
  describe: ({ facts }) =>
    `The primaries, in order: ${facts.periods.map(({ primaries }) => primaries.join(" and ") || "no one").join(", then ")}.`,
  Picture,
} satisfies Drawing<Reigns>;
