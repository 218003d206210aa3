/** This file draws the primary's stall, which the learner drags in the final challenge. */
import { color, Handle, shade, SURFACE, Text, tint } from "../../kit/index.ts";

/** The backups time out after this many ms. It matches `TIMEOUT` in the protocol's replica.ts. */
const TIMEOUT = 1000;
/** The three phases take this many ms in final-challenge.md. */
const PHASES = 300;

/** Draws the stall, in ms, and the phases that have to follow it before the timeout. The origin is the bar's left end. */
export function StallBar({ stall, width }: Record<"stall" | "width", number>) {
  const isWide = width > 200;
  const xOf = (ms: number) => (width * ms) / (TIMEOUT + PHASES);
  return (
    <>
      <Text
        y={isWide ? -27 : -22}
        anchor="start"
        text={`Stall: ${stall / 1000} s`}
        size={isWide ? 18 : 13}
      />
      <rect y={-9} width={width} height={18} rx={5} style={{ fill: tint("gray", 0.3) }} />
      <rect y={-9} width={xOf(stall)} height={18} rx={5} style={{ fill: color("orange") }} />
      <rect
        x={xOf(stall)}
        y={-9}
        width={xOf(PHASES)}
        height={18}
        rx={5}
        style={{ fill: shade(stall + PHASES > TIMEOUT ? "bad" : "indigo") }}
      />
      <path d={`M${xOf(TIMEOUT)} -13 v26`} strokeWidth={3} style={{ stroke: color("bad") }} />
      {isWide && (
        <Text x={xOf(stall + PHASES) - 4} anchor="end" text="phases" size={13} fill={SURFACE} />
      )}
      {isWide && <Text x={xOf(TIMEOUT)} y={-27} text="Timeout: 1 s" hue="bad" size={15} />}
      <Handle setting="set stall" at={(ms) => [xOf(ms), 0]} isBare />
    </>
  );
}
