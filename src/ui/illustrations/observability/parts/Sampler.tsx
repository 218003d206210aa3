import { Clickable, color, EDGE, Handle, SCENERY, Text, tint } from "../../kit/index.ts";

const SHEETS = 20;

/** Draws the sampling rate as a folder that holds some of a row of sheets. The row is centered on y = 0. */
export function Sampler({ rate, width }: { readonly rate: number; readonly width: number }) {
  const left = width > 500 ? 106 : 90;
  const length = width - left - 24;
  const pitch = length / SHEETS;
  const half = Math.min(7, pitch / 2 - 1.5);
  return (
    <>
      <Text
        x={left - 8}
        text={`Keep ${Math.round(100 * rate)}%`}
        anchor="end"
        size={width > 500 ? 15 : 13}
      />
      <rect
        x={left - 2}
        y={-12}
        width={rate * length + 4}
        height={24}
        rx={4}
        strokeWidth={1.5}
        style={{ fill: tint("good", 0.5), stroke: color("good") }}
      />
      {Array.from({ length: SHEETS }, (_, i) => (
        <path
          key={i}
          d={`M${left + pitch * (i + 0.5) - half} -8 h${2 * half - 4} l4 4 V8 h${-2 * half} Z`}
          strokeWidth={1.2}
          style={
            i + 0.5 <= rate * SHEETS
              ? { fill: SCENERY.paper, stroke: EDGE }
              : { fill: "none", stroke: EDGE, opacity: 0.35 }
          }
        />
      ))}
      <Clickable
        subject={{ type: "choice", label: "Keep every trace" }}
        x={left - 4}
        y={-13}
        width={length + 8}
        height={26}
      />
      <Handle setting="set sampling" at={(kept) => [left + kept * length + 8, 0]} isBare />
    </>
  );
}
