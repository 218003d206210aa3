import type { ReactNode } from "react";
import { At, EDGE, SCENERY, SURFACE, Text } from "../../kit/index.ts";

/** Draws an open envelope, 108 by 120 units, around the origin. Its children stick out of it. */
export function OpenLetter({
  label,
  children,
}: {
  readonly label: string;
  readonly children: ReactNode;
}) {
  return (
    <>
      <path
        d="M-54 -8 L0 -62 L54 -8 V58 H-54 Z"
        strokeWidth={1.3}
        style={{ stroke: EDGE, fill: SCENERY.sand }}
      />
      <At y={-14}>{children}</At>
      <path
        d="M-54 -8 L-40 14 H40 L54 -8 V58 H-54 Z"
        strokeWidth={1.3}
        style={{ stroke: EDGE, fill: SURFACE }}
      />
      <Text y={36} text={label} size={13} />
    </>
  );
}
