/** This file draws the primary's stall, which the learner drags in the final challenge. */
import { color, Handle, Text, tint } from "../../kit/index.ts";

/** The backups time out after this many ms. It matches `TIMEOUT` in the protocol's replica.ts. */
const TIMEOUT = 1000;

/** Draws the stall, in ms, as a part of the timeout. The origin is the bar's left end. */
export function StallBar({ stall, width }: Record<"stall" | "width", number>) {
  const isWide = width > 200;
  const xOf = (ms: number) => (width * ms) / TIMEOUT;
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
      <path d={`M${width} -13 v26`} strokeWidth={3} style={{ stroke: color("bad") }} />
      {isWide && <Text x={width} y={-27} anchor="end" text="Timeout: 1 s" hue="bad" size={15} />}
      <Handle setting="set stall" at={(ms) => [xOf(ms), 0]} isBare />
    </>
  );
}
