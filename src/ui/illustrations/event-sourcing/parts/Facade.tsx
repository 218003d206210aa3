import { SCENERY, SURFACE, tint } from "../../kit/index.ts";

/** Draws the front of the bank around a lone handler. The origin is the middle of its base. */
export function Facade() {
  return (
    <g strokeWidth={1.5} style={{ fill: SURFACE, stroke: tint("blue", 0.45) }}>
      <path d="M-62 0 V-176 H62 V0 Z" style={{ fill: tint("blue", 0.08) }} />
      <path d="M-62 0 v-176 h14 v176 Z M48 0 v-176 h14 v176 Z M-65 0 h130 v8 h-130 Z" />
      <path d="M-76 -176 v-8 L0 -222 L76 -184 v8 Z" />
      <circle cy={-196} r={11} style={{ fill: SCENERY.sun }} />
    </g>
  );
}
