import { SURFACE } from "../../kit/index.ts";

/** Marks a place in a diagram that the learner can click. */
export function Ring({ radius }: { readonly radius: number }) {
  return (
    <>
      <circle r={radius + 6} fill="transparent" />
      <circle
        r={radius}
        strokeWidth={2}
        strokeDasharray="4 4"
        style={{ fill: SURFACE, stroke: "var(--act)" }}
      />
    </>
  );
}
