import { EDGE, Emblem, Mark, SCENERY, SURFACE, Text, tint } from "../../kit/index.ts";
import type { Screen } from "./complaints.ts";

interface PhoneProps {
  readonly screen: Screen;
  /** Colors the screen that ends a story. */
  readonly verdict?: "good" | "bad" | undefined;
}

/** Draws a phone, 96 by 118 units, under its caption. The origin is the phone's center. */
export function Phone({ screen: { caption, emblem, text }, verdict }: PhoneProps) {
  return (
    <>
      <Text y={-71} text={caption} size={14} />
      <g strokeWidth={1.5} style={{ stroke: EDGE }}>
        <rect x={-48} y={-59} width={96} height={118} rx={12} style={{ fill: SCENERY.metal }} />
        <rect
          x={-43}
          y={-50}
          width={86}
          height={102}
          rx={7}
          style={{ fill: verdict ? tint(verdict) : SURFACE }}
        />
        <path d="M-9 -54.5 h18" />
      </g>
      <Emblem name={emblem} y={-17} size={54} />
      <Text y={31} text={text} size={14} hue={verdict} />
      {verdict && <Mark kind={verdict === "good" ? "check" : "cross"} x={44} y={-50} size={22} />}
    </>
  );
}
