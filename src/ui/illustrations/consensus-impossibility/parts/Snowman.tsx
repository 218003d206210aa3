import { color, EDGE, SCENERY, SURFACE } from "../../kit/index.ts";

/** Snow stays pale in the dark theme too. */
export const SNOW = `color-mix(in srgb, ${SURFACE} 20%, white)`;

/** Turns the person at the origin, who is `size` tall, into a snowman. */
export function Snowman({ size }: { readonly size: number }) {
  return (
    <g
      transform={`scale(${size / 80})`}
      pointerEvents="none"
      strokeWidth={1.6}
      style={{ fill: SNOW, stroke: EDGE }}
    >
      <path
        d="M-26 18 L-48 2 M-41 7 v-10 M-41 7 l-10 2 M26 18 L48 2 M41 7 v-10 M41 7 l10 2"
        strokeWidth={3.5}
        style={{ fill: "none", stroke: SCENERY.wood }}
      />
      <path d="M-31 43 C-44 16 -24 2 0 2 S44 16 31 43 Z" />
      <path d="M-23 -27 C-20 -48 20 -48 23 -27 q-6 3 -11 -2 q-6 4 -12 0 q-6 4 -12 0 q-5 5 -11 2 Z" />
      <path d="M0 -17 L24 -11 L0 -10 Z" strokeWidth={1} style={{ fill: color("orange") }} />
      <path d="M0 13 v0.1 M0 24 v0.1" strokeWidth={6} strokeLinecap="round" />
    </g>
  );
}
