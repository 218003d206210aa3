import { At, Bubble } from "../../kit/index.ts";
import { Grandma } from "./Grandma.tsx";

/** Draws Grandma on the road after a split decision, with her shoulders at the bottom of the picture. */
export function Letdown({ width, height }: { readonly width: number; readonly height: number }) {
  const isWide = width > 500;
  return (
    <At x={isWide ? 0.45 * width : 60} y={height - (isWide ? 29 : 24)}>
      <Grandma size={isWide ? 36 : 30} mood="sad" />
      <Bubble
        x={isWide ? 24 : 20}
        y={isWide ? 11 : 10}
        side="right"
        text="I waited 100 years for this?"
        hue="bad"
        size={isWide ? 15 : 13}
      />
    </At>
  );
}
