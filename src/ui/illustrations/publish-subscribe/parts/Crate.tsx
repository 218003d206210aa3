import { color, EDGE, Handle, Text, tint } from "../../kit/index.ts";

interface CrateProps {
  readonly batch: number;
  readonly width: number;
}

/** The largest batch size. */
const SLOTS = 20;

/** Draws a batch as a crate that is centered on y = 0, with one slot for each event. */
export function Crate({ batch, width }: CrateProps) {
  const left = width > 500 ? 96 : 72;
  const pitch = (width - left - 32) / SLOTS;
  return (
    <>
      <Text x={left - 8} text={`Batch: ${batch}`} anchor="end" size={width > 500 ? 16 : 13} />
      <rect
        x={left - 3}
        y={-16}
        width={batch * pitch + 6}
        height={32}
        rx={5}
        strokeWidth={2.5}
        style={{ fill: tint("orange", 0.2), stroke: color("orange") }}
      />
      {Array.from({ length: batch }, (_, i) => (
        <path
          key={i}
          d={`M${left + i * pitch + 1.5} -11 h${pitch - 3} v22 h${3 - pitch} Z m${pitch - 3} 0 l${1.5 - pitch / 2} 11 l${1.5 - pitch / 2} -11`}
          strokeWidth={1.2}
          style={{ fill: tint("blue", 0.35), stroke: EDGE }}
        />
      ))}
      <Handle setting="set batch" at={(size) => [left + size * pitch + 13, 0]} isBare />
    </>
  );
}
