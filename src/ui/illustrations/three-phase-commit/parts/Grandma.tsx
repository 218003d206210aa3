import { At, EDGE, Head, SCENERY, tint, WHITE, type Mood } from "../../kit/index.ts";

/** Draws the guest of honor. The origin is the center of her head, and `size` is its height. */
export function Grandma({ size, mood }: { readonly size: number; readonly mood: Mood }) {
  const hair = {
    strokeWidth: 1.6,
    style: { fill: `light-dark(${SCENERY.stone}, ${WHITE})`, stroke: EDGE },
  };
  return (
    <At scale={size / 46}>
      <path
        d="M-27 48 Q-28 20 0 20 Q28 20 27 48 Z"
        strokeWidth={1.6}
        style={{ fill: tint("purple", 0.6), stroke: EDGE }}
      />
      <path
        d="M-13 25 Q0 42 13 25"
        fill="none"
        strokeWidth={4}
        strokeDasharray="0 5"
        style={{ stroke: WHITE }}
      />
      <circle cy={-28} r={9} {...hair} />
      <Head look={7} size={46} mood={mood} />
      <path d="M-22 4 C-30 -34 30 -34 22 4 Q16 -7 0 -9 Q-16 -7 -22 4 Z" {...hair} />
    </At>
  );
}
