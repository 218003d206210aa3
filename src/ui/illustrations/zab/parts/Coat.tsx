import { At, EDGE, hueOf, SCENERY, tint } from "../../kit/index.ts";

/** Draws the coat that takes up a customer's extra seat. The origin is the middle of the cushion. */
export function Coat({ owner, x }: { readonly owner: string; readonly x: number }) {
  return (
    <At x={x} y={-46}>
      <g
        strokeWidth={1.5}
        style={{ stroke: EDGE, fill: tint(hueOf(owner === "c1" ? "3" : "4"), 0.8) }}
      >
        <path d="M-6 0 L-17 5 L-24 32 L-16 34 L-12 18 L-15 48 H15 L12 18 L16 34 L24 32 L17 5 L6 0 Z M0 15 V48" />
        <path d="M-6 0 L-11 8 L0 17 L11 8 L6 0 L0 11 Z" style={{ fill: SCENERY.paper }} />
        <path d="M5 24 h0.1 M5 32 h0.1 M5 40 h0.1" strokeWidth={3.5} strokeLinecap="round" />
      </g>
    </At>
  );
}
