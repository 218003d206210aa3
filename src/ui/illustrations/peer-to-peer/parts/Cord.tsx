/** The server's power cord in the final challenge. Its length is how long the server stays plugged in. */
import { At, Chip, color, Emblem, Handle, Text, useEnvironment } from "../../kit/index.ts";
import type { Layout } from "./layout.ts";

export const UNPLUG = "unplug";

export function Cord({ layout, kickoff }: { readonly layout: Layout; readonly kickoff: number }) {
  const dial = useEnvironment().dialFor(UNPLUG);
  if (!dial) return null;
  const { width, height, floor, isWide } = layout;
  const [left, size] = [layout.xOf(0), isWide ? 17 : 13];
  const y = floor + 0.36 * (height - floor);
  const xOf = (time: number) => left + ((width - 2 * left) * time) / kickoff;
  const x = xOf(dial.value);
  return (
    <>
      <path
        d={`M${left} ${floor + 2} Q${left} ${y} ${left + 24} ${y} H${x - 10 - 2 * size}`}
        strokeWidth={6}
        style={{ fill: "none", stroke: color("orange") }}
      />
      <At x={x - 10 - 1.5 * size} y={y} rotate={90}>
        <Emblem name="electric-plug" size={3 * size} />
      </At>
      <Chip
        x={x}
        y={y + 2.4 * size}
        anchor="end"
        text={`Unplug at ${dial.format(dial.value)}`}
        hue="orange"
        size={size}
      />
      <Emblem name="video-game" x={xOf(kickoff)} y={y - 6} size={2.4 * size} />
      <Text
        x={xOf(kickoff)}
        y={y + 2.2 * size}
        text={`Kickoff\nat ${kickoff / 1e6} s`}
        size={size}
      />
      <Handle setting={UNPLUG} at={(time) => [xOf(time), y]} />
    </>
  );
}
