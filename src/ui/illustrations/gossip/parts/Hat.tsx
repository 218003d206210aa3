/** Festival headwear, which tells apart the fans who would otherwise look alike. */
import { color, EDGE, SCENERY, SURFACE } from "../../kit/index.ts";

const BEANIE =
  "M-22 -9 C-22 -36 22 -36 22 -9 Z M-23 -14 h46 v7 h-46 Z M-5 -32 a5 5 0 1 0 10 0 a5 5 0 1 0 -10 0";
const CAP = "M-21 -10 C-21 -33 21 -33 21 -10 Z M-21 -10 H34 q0 -7 -14 -7";
const BOW = "M10 -20 l-13 -10 v18 Z M10 -20 l14 -8 l-2 18 Z";
const BUCKET = "M-16 -28 H16 L20 -15 L29 -8 H-29 L-20 -15 Z";
const HEADPHONES =
  "M-24 -4 C-26 -36 26 -36 24 -4 h-4 C20 -29 -20 -29 -20 -4 Z M-27 -6 h8 v16 h-8 Z M19 -6 h8 v16 h-8 Z";

const HATS: Readonly<Record<string, readonly [path: string, fill: string]>> = {
  n3: [BOW, SCENERY.velvet],
  n4: [CAP, SCENERY.velvet],
  n5: [BEANIE, color("orange")],
  n8: [CAP, SURFACE],
  n9: [BUCKET, SCENERY.velvet],
  n10: [BEANIE, color("blue")],
  n11: [BOW, color("cyan")],
  n12: [CAP, color("orange")],
  n13: [BEANIE, SCENERY.velvet],
  n14: [HEADPHONES, color("orange")],
  n15: [BOW, SURFACE],
  n16: [BUCKET, SCENERY.water],
  n17: [HEADPHONES, SCENERY.water],
  n18: [BEANIE, SURFACE],
  n19: [BUCKET, SCENERY.sand],
  n20: [CAP, color("blue")],
};

/** Draws a fan's hat over a `Person` of this size, or over a `Head`. */
export function Hat({ id, size, isOnHead }: { id: string; size: number; isOnHead?: boolean }) {
  const hat = HATS[id];
  const transform = isOnHead ? `scale(${size / 46})` : `scale(${size / 80}) translate(0 -18)`;
  if (!hat) return null;
  return (
    <path d={hat[0]} transform={transform} strokeWidth={2} style={{ fill: hat[1], stroke: EDGE }} />
  );
}
