import type { HashTree } from "../../../../worker/messages/frame.ts";
import styles from "./Hashes.module.css";

/** The horizontal space for each leaf. All dimensions are in view box units, which are about a pixel on a phone. */
const COLUMN = 44;
const LINE = 14;
const LEVEL = 29;
const LEAF_WIDTH = 36;
const PARENT_WIDTH = 70;

/**
 * Draws two replicas' Merkle trees as one tree. A box has one hash if they match. Otherwise, it's highlighted and has
 * both: side by side in a parent, and stacked in a leaf. The boxes that the replicas have compared are filled, and a box
 * without hashes has a question mark.
 */
export function Hashes({ figure }: { readonly figure: HashTree }) {
  const { owners, levels, leaves } = figure;
  const depth = levels.length - 1;
  const center = (level: number, index: number) =>
    ((index + 0.5) * leaves.length * COLUMN) / levels[level]!.length;
  const nodes = levels.flatMap((row, level) =>
    row.map(({ hashes, differs, compared }, index) => ({
      differs,
      compared,
      level,
      index,
      unknown: hashes.length === 0,
      lines: !differs ? [hashes[0] ?? "?"] : level === depth ? hashes : [hashes.join("≠")],
      width: level === depth ? LEAF_WIDTH : PARENT_WIDTH,
      x: center(level, index),
      y: 2 + level * LEVEL,
    })),
  );
  const heightOf = (lines: number) => lines * LINE + 5;
  const labelsAt = 2 + depth * LEVEL + heightOf(owners.length) + LINE;
  const differing = leaves.filter((_, index) => levels.at(-1)![index]!.differs);
  const root = nodes[0]!;
  const verdict = root.differs
    ? `The trees differ from the root down${differing.length > 0 ? ` to: ${differing.join(", ")}` : ""}.`
    : "The trees are equal.";
  const label =
    root.unknown || owners.length < 2 ? `A tree with ${leaves.length} leaves.` : verdict;

  return (
    <div className={styles.tree}>
      <svg viewBox={`0 0 ${leaves.length * COLUMN} ${labelsAt + 4}`} aria-hidden="true">
        {nodes.slice(1).map(({ level, index, x, y, differs, unknown }) => (
          <path
            key={`${level} ${index}`}
            className={styles.edge}
            data-differs={differs}
            data-unknown={unknown}
            d={`M${center(level - 1, index >> 1)} ${y - LEVEL + heightOf(1)}L${x} ${y}`}
          />
        ))}
        {nodes.map(({ level, index, x, y, lines, width, differs, compared, unknown }) => (
          <g
            key={`${level} ${index}`}
            data-differs={differs}
            data-compared={compared}
            data-unknown={unknown}
          >
            <rect x={x - width / 2} y={y} width={width} height={heightOf(lines.length)} rx={5} />
            {lines.map((line, i) => (
              <text key={owners[i]} className={styles.hash} x={x} y={y + (i + 1) * LINE}>
                {line}
              </text>
            ))}
          </g>
        ))}
        {leaves.map((leaf, index) => (
          <text key={leaf} x={center(levels.length - 1, index)} y={labelsAt}>
            {leaf}
          </text>
        ))}
      </svg>
      <span className="hidden">{label}</span>
    </div>
  );
}
