import { Chip, color } from "../../kit/index.ts";
import type { Layout } from "../../two-phase-commit/parts/layout.ts";

/** Frames the bakery and the band, whose view is the same in two runs. */
export function SameView({ layout }: { readonly layout: Layout }) {
  const { columns, top, shopWidth, shopHeight, isNarrow } = layout;
  const [margin, roof] = isNarrow ? [5, top - 6] : [8, 13];
  const [left, right] = [
    columns[1]! - shopWidth / 2 - margin,
    columns[2]! + shopWidth / 2 + margin,
  ];
  return (
    <>
      <rect
        x={left}
        y={roof}
        width={right - left}
        height={top + shopHeight + (isNarrow ? 0 : 7) - roof}
        rx={10}
        strokeWidth={4}
        style={{ fill: "none", stroke: color("indigo") }}
      />
      <Chip
        x={isNarrow ? 192 : left + 58}
        y={isNarrow ? roof - 19 : roof + 1}
        text={isNarrow ? "Same\nin both" : "Same in both"}
        hue="indigo"
        look="solid"
        size={isNarrow ? 14 : 15}
      />
    </>
  );
}
