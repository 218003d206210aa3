/** The sheets that are pinned to the collector's board. */
import type { Evidence, Shop } from "../../../../protocols/observability/evidence.ts";
import { color, EDGE, SCENERY } from "../../kit/index.ts";

export interface SheetProps<Type extends Evidence["type"]> {
  readonly evidence: Extract<Evidence, { type: Type }>;
  readonly services: Shop["services"];
  readonly width: number;
  readonly height: number;
}

/** Draws a pinned sheet from its top left corner. */
export function Paper({ width, height }: { readonly width: number; readonly height: number }) {
  return (
    <>
      <rect width={width} height={height} rx={3} style={{ fill: SCENERY.paper, stroke: EDGE }} />
      <circle cx={width / 2} r={4} style={{ fill: color("indigo"), stroke: EDGE }} />
    </>
  );
}
