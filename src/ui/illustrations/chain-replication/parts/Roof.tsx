import { EDGE, SCENERY, Scenery } from "../../kit/index.ts";
import type { SceneProps } from "./scene.ts";

const PANES = 6;

/** Draws the terminal's skylight, and the rods that the boards hang from. */
export function Roof({ scene: { width, row, boards, board, xOf } }: SceneProps) {
  const beam = row.top - 36;
  const frames = Array.from(
    { length: PANES - 1 },
    (_, i) => `M${((i + 1) * width) / PANES} 0 V${beam}`,
  );
  const rods = boards.flatMap(({ id }) =>
    [-0.3, 0.3].map((side) => `M${xOf(id) + side * board} ${beam} V${row.top}`),
  );
  return (
    <>
      <Scenery width={width} height={beam + 4} rx={12} fill={SCENERY.sky} />
      <path d={frames.join(" ")} strokeWidth={4} style={{ stroke: SCENERY.metal }} />
      <path d={rods.join(" ")} strokeWidth={2} style={{ stroke: EDGE }} />
      <rect y={beam - 6} width={width} height={10} style={{ fill: SCENERY.metal }} />
    </>
  );
}
