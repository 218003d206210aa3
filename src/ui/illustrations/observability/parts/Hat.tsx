import { EDGE, SCENERY } from "../../kit/index.ts";

/** Draws a detective's hat on a head that has a radius of 21 and is centered on the origin. */
export function Hat({ fill = SCENERY.wood }: { readonly fill?: string }) {
  return (
    <path
      d="M-19 -13 L-15 -29 Q0 -24 15 -29 L19 -13 Z M-29 -11 Q0 -21 29 -11 Q0 -8 -29 -11 Z"
      strokeWidth={2}
      style={{ fill, stroke: EDGE }}
    />
  );
}
