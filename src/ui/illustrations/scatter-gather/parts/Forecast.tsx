/** The final challenge's plan: when each shard should respond, and when the root hedges and gives up. */
import type { Library } from "../../../../protocols/scatter-gather/library.ts";
import {
  At,
  color,
  EDGE,
  Emblem,
  Explained,
  FAINT,
  Handle,
  Mark,
  SCENERY,
  Text,
  tint,
  useEnvironment,
} from "../../kit/index.ts";
import { GOAL, seconds, shardHue } from "./props.tsx";

/** The time that the full width stands for, in simulated µs. */
const LENGTH = 2_000_000;
const TICKS = [0, 500_000, 1_000_000, 1_500_000, LENGTH];

interface ForecastProps {
  readonly facts: Library;
  readonly width: number;
  readonly height: number;
}

export function Forecast({
  facts: { leaves, hedgeDelay, deadline },
  width,
  height,
}: ForecastProps) {
  const { nodeOf, dialFor } = useEnvironment();
  const [left, size] = width > 500 ? [112, 16] : [84, 13];
  const xOf = (time: number) => left + ((width - left - 22) * Math.min(time, LENGTH)) / LENGTH;
  const tripTo = (i: number): number => {
    const { id, roundTrip } = leaves[i % leaves.length]!;
    return nodeOf(id)?.status === "up" ? roundTrip : Infinity;
  };
  const extra = leaves.filter((_, i) => tripTo(i) > hedgeDelay).length;
  const end = deadline ?? LENGTH;
  const hasDeadline = dialFor("set deadline-after") !== null;
  const hasGoal = leaves.some(({ id }) => nodeOf(id)?.status === "paused");
  const axis = height - (hasDeadline ? 50 : 28);
  const row = (axis - 32) / leaves.length;
  return (
    <>
      <rect
        width={width}
        height={height}
        rx={8}
        strokeWidth={4}
        style={{ fill: SCENERY.paper, stroke: SCENERY.wood }}
      />
      {hasDeadline && (
        <rect
          x={xOf(end)}
          y={32}
          width={width - 4 - xOf(end)}
          height={axis - 32}
          style={{ fill: tint("bad", 0.12) }}
        />
      )}
      {width - xOf(end) > 6 * size && (
        <Text x={(xOf(end) + width) / 2} y={32 + row / 2} text="too late" hue="bad" size={size} />
      )}
      <path d={`M${xOf(0)} ${axis} H${xOf(LENGTH)}`} style={{ stroke: EDGE }} />
      {TICKS.map((time) => (
        <g key={time}>
          <path
            d={`M${xOf(time)} ${time > end ? 32 + row : 32} V${axis + 3}`}
            style={{ stroke: FAINT }}
          />
          <Text x={xOf(time)} y={axis + 10} text={`${time / 1e6} s`} size={13} hue="gray" />
        </g>
      ))}
      {leaves.map(({ id }, i) => {
        const arrival = Math.min(tripTo(i), hedgeDelay + tripTo(i + 1));
        const bar = (from: number, trip: number) => ({
          x: xOf(from),
          width: xOf(from + trip) - xOf(from),
          height: 0.4 * row,
          rx: 3,
          fillOpacity: from + trip > arrival ? 0.4 : 1,
          ...(trip === Infinity && { fillOpacity: 0.15, strokeDasharray: "3 4" }),
        });
        const isHedged = tripTo(i) > hedgeDelay;
        return (
          <At key={id} y={32 + (i + 0.5) * row}>
            <Text x={9} anchor="start" text={`Shard ${i + 1}`} hue={shardHue(i + 1)} size={size} />
            <Explained
              as={
                tripTo(i) < LENGTH &&
                "Bar: the query’s round trip, pale if it loses, dashed if it never ends"
              }
            >
              <rect
                {...bar(0, tripTo(i))}
                y={(isHedged ? -0.4 : -0.2) * row}
                style={{ fill: color(shardHue(i + 1)), stroke: EDGE }}
              />
            </Explained>
            {isHedged && (
              <Explained as="Lower bar: an extra query, to the spare copy">
                <rect
                  {...bar(hedgeDelay, tripTo(i + 1))}
                  style={{ fill: SCENERY.sun, stroke: EDGE }}
                />
              </Explained>
            )}
            {arrival <= end ? (
              <Explained as="Cat: this shard’s hits reach the root">
                <Emblem name="cat-face" x={left - size} size={Math.min(0.9 * row, 1.7 * size)} />
              </Explained>
            ) : (
              <Mark kind="cross" x={left - size} size={1.2 * size} />
            )}
          </At>
        );
      })}
      {hasGoal && (
        <At x={xOf(GOAL)}>
          <path d={`M0 32 V${axis}`} strokeWidth={2.5} style={{ stroke: color("good") }} />
          <Text
            x={6}
            y={32 + 1.5 * row}
            anchor="start"
            text={`goal: ${seconds(GOAL)}`}
            hue="good"
            size={size}
          />
        </At>
      )}
      <path
        d={`M${xOf(hedgeDelay)} 18 V${axis}${hasDeadline ? ` M${xOf(end)} 32 V${axis}` : ""}`}
        strokeWidth={2}
        strokeDasharray="4 4"
        style={{ stroke: EDGE }}
      />
      <Text
        x={xOf(hedgeDelay) + 20}
        y={18}
        anchor="start"
        text={`hedge after ${hedgeDelay / 1e3} ms${width > 500 ? `: ${extra} extra ${extra === 1 ? "query" : "queries"}` : ""}`}
        size={size}
      />
      {hasDeadline && (
        <Text
          x={xOf(end) - 20}
          y={height - 18}
          anchor="end"
          text={`deadline: ${seconds(end)}`}
          size={size}
        />
      )}
      <Handle setting="set hedge-after" at={(time) => [xOf(time), 18]} isBare />
      <Handle setting="set deadline-after" at={(time) => [xOf(time), height - 18]} isBare />
    </>
  );
}
