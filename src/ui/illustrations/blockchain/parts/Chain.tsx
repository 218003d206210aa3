/** The tree of blocks, in three rows: rivals on top, the first branch in the middle, and the attacker's below. */
import type { Town } from "../../../../protocols/nakamoto/town.ts";
import { At, Chip, color, EDGE, Emblem, Mark, Text } from "../../kit/index.ts";
import { Cube, hueFor } from "./Props.tsx";

type Block = Town["blocks"][number];

const [RIVAL, MAIN, SECRET] = [0, 1, 2];
/** The fewest and the most heights that share the width. */
const [FEWEST, MOST] = [5, 11];

/** Returns each block's row. A block stays in its parent's row if that's free, unless it starts an attack. */
function rowsOf({ blocks, customer }: Town): ReadonlyMap<string, number> {
  const rows = new Map<string, number>();
  const taken = new Set<string>();
  for (const { id, parent, height, by, mark, state } of blocks.toSorted(
    (a, b) => a.height - b.height,
  )) {
    const above = rows.get(parent ?? "") ?? MAIN;
    const startsAttack =
      by === customer &&
      mark !== undefined &&
      blocks.some((other) => other.id !== id && (other.height === height || state === "open"));
    const choices = startsAttack
      ? [SECRET, MAIN, RIVAL].filter((row) => row !== above)
      : [above, MAIN, RIVAL, SECRET];
    const row = choices.find((one) => !taken.has(`${one} ${height}`));
    if (row === undefined) continue;
    rows.set(id, row);
    taken.add(`${row} ${height}`);
  }
  return rows;
}

interface ChainProps {
  readonly facts: Town;
  readonly width: number;
  readonly heights: readonly number[];
  readonly largest: number;
}

export function Chain({ facts, width, heights, largest }: ChainProps) {
  const rows = rowsOf(facts);
  const top = Math.max(0, ...facts.blocks.map(({ height }) => height));
  const columns = Math.min(MOST, Math.max(FEWEST, top + 1));
  const first = Math.max(0, top + 1 - columns);
  /** The room for the names after a branch's last block. */
  const names = 1.9 * largest;
  const pitch = (width - names - 12) / columns;
  const size = Math.min(largest, 0.7 * pitch);
  const shown = facts.blocks.filter(({ id, height }) => height >= first && rows.has(id));
  const placeOf = ({ id, height }: Block) => ({
    x: 6 + pitch * (height - first + 0.5),
    y: heights[rows.get(id)!]!,
  });
  const isLast = (block: Block): boolean =>
    !shown.some(
      (other) => rows.get(other.id) === rows.get(block.id) && other.height > block.height,
    );
  return (
    <g>
      {shown.map((block) => {
        const parent = shown.find(({ id }) => id === block.parent);
        if (!parent) return null;
        const [from, to] = [placeOf(parent), placeOf(block)];
        const path = `M${from.x} ${from.y} Q${from.x} ${to.y} ${to.x} ${to.y}`;
        return (
          <path
            key={block.id}
            d={path}
            strokeWidth={largest / 9}
            strokeDasharray="7 8"
            style={{ fill: "none", stroke: block.state ? color("gray") : EDGE }}
          />
        );
      })}
      {shown.map((block) => {
        const { id, height, epoch, state, mark, followers } = block;
        const isSecret = state === "open";
        const after = isSecret
          ? "secret"
          : followers.filter((one) => one !== facts.customer).join(" ");
        return (
          <At key={id} {...placeOf(block)}>
            <Cube size={size} hue={hueFor(epoch)} text={String(height)} state={state} />
            {mark !== undefined && (
              <g>
                <Emblem name="coin" x={-size / 2} y={-size / 2} size={0.55 * size} />
                <Chip
                  y={size / 2 + 11}
                  text={mark.replace("self", block.by)}
                  hue={block.by === facts.customer ? "purple" : "good"}
                  look={state === "gone" ? "gone" : "soft"}
                  size={13}
                />
              </g>
            )}
            {block.conflict && <Mark kind="cross" x={size / 2} y={-size / 2} />}
            {isLast(block) && (after !== "" || state === "gone") && (
              <Text
                x={0.67 * size + 6}
                y={-4}
                anchor="start"
                text={after || "stale"}
                hue={state ? "gray" : undefined}
                max={names}
                size={largest > 40 ? 16 : 13}
              />
            )}
          </At>
        );
      })}
    </g>
  );
}
