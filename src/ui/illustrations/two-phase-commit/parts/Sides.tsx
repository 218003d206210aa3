/** The labels under a partition that divides the row of shops in two. */
import type { Street } from "../../../../protocols/two-phase-commit/street.ts";
import { At, Chip, useEnvironment, type PictureProps } from "../../kit/index.ts";
import { layoutOf } from "./layout.ts";
import { sidesOf } from "./partition.ts";

/** Returns the index of the first shop beyond the partition, or null if there is none or the learner can heal its wires. */
export function useBorder({
  facts: { shops, isLab },
  deciding,
}: PictureProps<Street>): number | null {
  const { isCut, actionOn } = useEnvironment();
  if (isLab || deciding !== null) return null;
  const border = shops.findIndex(
    (_, k) =>
      k > 0 &&
      shops.every(({ id: from }, i) =>
        shops.every(
          ({ id: to }, j) =>
            j <= i ||
            (i < k && j >= k
              ? isCut(from, to) && !actionOn({ type: "link", from, to })
              : !isCut(from, to)),
        ),
      ),
  );
  return border < 0 ? null : border;
}

export function Sides(props: PictureProps<Street>) {
  const {
    facts: { shops, needsMajority },
    width,
    height,
  } = props;
  const { isForChild } = useEnvironment();
  const border = useBorder(props);
  if (border === null || isForChild) return null;
  const { columns, top, shopHeight, shopWidth, isNarrow } = layoutOf(width, height);
  const sides = needsMajority ? sidesOf(shops, border) : [];
  return (
    <At y={top + shopHeight}>
      {!needsMajority && (
        <Chip
          x={(columns[border - 1]! + columns[border]!) / 2}
          y={14}
          text="partition"
          hue="bad"
          look="solid"
          size={13}
        />
      )}
      {sides.map(({ first, last, running, isMajority }) => (
        <Chip
          key={first}
          x={(columns[first]! + columns[last]!) / 2}
          y={isNarrow ? 39 : 44}
          width={columns[last]! - columns[first]! + shopWidth}
          text={`${running} of ${shops.length}: ${isMajority ? "majority" : "minority"}`}
          hue={isMajority ? "good" : "warning"}
          size={isNarrow ? 13 : 17}
        />
      ))}
    </At>
  );
}
