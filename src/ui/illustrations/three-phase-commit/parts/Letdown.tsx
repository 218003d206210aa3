import { At, Bubble } from "../../kit/index.ts";
import { Grandma } from "./Grandma.tsx";

/** Draws Grandma on the road after a split decision, with her shoulders at the bottom of the picture. */
export function Letdown({ x, bottom }: { readonly x: number; readonly bottom: number }) {
  return (
    <At x={x} y={bottom - 29}>
      <Grandma size={36} mood="sad" />
      <Bubble x={24} y={11} side="right" text="I waited 100 years for this?" hue="bad" size={15} />
    </At>
  );
}
