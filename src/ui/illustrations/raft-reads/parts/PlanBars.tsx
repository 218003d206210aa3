/** This file draws the final challenge's plan as a bar for a promise, which lasts one timeout, and a bar for the lease. */
import { At, color, Handle, SCENERY, Text, tint } from "../../kit/index.ts";

/** The longest bar that fits, in simulated µs. */
const SPAN = 7.2e6;

interface PlanBarsProps {
  readonly lease: number;
  readonly timeout: number;
  readonly width: number;
  readonly height: number;
}

export function PlanBars({ lease, timeout, width, height }: PlanBarsProps) {
  const [left, size, thickness] = width > 500 ? [92, 16, 32] : [66, 13, 22];
  const xOf = (length: number) => left + ((width - left - 12) * length) / SPAN;
  const bars = [
    { name: "lease", length: lease, hue: "orange", y: 0.28 * height },
    { name: "promise", length: timeout, hue: "blue", y: 0.7 * height },
  ] as const;
  return (
    <>
      <path
        d={`M0 ${height} V10 q0 -10 10 -10 H${width - 10} q10 0 10 10 V${height} Z`}
        style={{ fill: SCENERY.paper }}
      />
      {bars.map(({ name, length, hue, y }) => (
        <At key={name} y={y}>
          <Text x={left - 6} anchor="end" text={name} hue={hue} size={size} />
          <rect
            x={left}
            y={-thickness / 2}
            width={xOf(length) - left}
            height={thickness}
            rx={4}
            strokeWidth={1.5}
            style={{ fill: tint(hue, 0.35), stroke: color(hue) }}
          />
          <Text
            x={xOf(length) + 17}
            anchor="start"
            text={length > 0 ? `${(length / 1e6).toFixed(1)} s` : "none"}
            size={size}
          />
        </At>
      ))}
      <Handle setting="set election-timeout" at={(value) => [xOf(value), bars[1].y]} isBare />
    </>
  );
}
