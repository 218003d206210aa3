import type { HashTree } from "../../../../worker/messages/frame.ts";
import styles from "./Hashes.module.css";

/**
 * The dimensions of the Merkle tree drawing, in view box units:
 * - `COLUMN` is the horizontal space for each leaf.
 * - `WIDE` is the width of a box.
 * - `LINE` is the height of a line of text.
 * - `LEVEL` is the vertical distance between tree levels.
 * - `MARGIN` is the room on the left for the replicas' names.
 */
const COLUMN = 46;
const WIDE = 40;
const LINE = 15;
const LEVEL = 62;
const MARGIN = 22;

/**
 * Draws several replicas' Merkle trees as one tree, in which each box lists every replica's hash. Paths where the
 * hashes differ are highlighted, and the boxes that the replicas have compared are filled.
 */
export function Hashes({ figure }: { readonly figure: HashTree }) {
  const { owners, levels, leaves } = figure;
  const high = owners.length * LINE + 6;
  const center = (level: number, index: number) =>
    MARGIN + ((index + 0.5) * leaves.length * COLUMN) / levels[level]!.length;
  const nodes = levels.flatMap((row, level) =>
    row.map((node, index) => ({
      ...node,
      level,
      index,
      x: center(level, index),
      y: 6 + level * LEVEL,
    })),
  );
  const bottom = 6 + (levels.length - 1) * LEVEL;
  const differing = leaves.filter((_, index) => levels.at(-1)![index]!.differs);
  const label = `The trees ${differing.length === 0 ? "are equal" : `differ from the root down to: ${differing.join(", ")}`}.`;

  return (
    <div className={styles.tree}>
      <svg
        viewBox={`0 0 ${MARGIN + leaves.length * COLUMN} ${bottom + high + 22}`}
        aria-hidden="true"
      >
        {nodes.slice(1).map(({ level, index, x, y, differs }) => (
          <path
            key={`${level} ${index}`}
            className={styles.edge}
            data-differs={differs}
            d={`M${center(level - 1, index >> 1)} ${y - LEVEL + high}L${x} ${y}`}
          />
        ))}
        {nodes.map(({ level, index, x, y, hashes, differs, compared }) => (
          <g key={`${level} ${index}`} data-differs={differs} data-compared={compared}>
            <rect x={x - WIDE / 2} y={y} width={WIDE} height={high} rx={6} />
            {owners.map((owner, i) => (
              <text key={owner} className={styles.hash} x={x} y={y + (i + 1) * LINE}>
                {hashes[i]}
              </text>
            ))}
            {(differs || compared) && (
              <g className={styles.sign} transform={`translate(${x + WIDE / 2 - 3} ${y + 1})`}>
                <circle r={6} />
                <path d={differs ? "M-3-1.3h6M-3 1.3h6M1.5-3.5l-3 7" : "M-3 0l2 2.2 4-4.4"} />
              </g>
            )}
          </g>
        ))}
        {owners.map((owner, i) => (
          <text key={owner} className={styles.name} x={MARGIN / 2} y={bottom + (i + 1) * LINE}>
            {owner}
          </text>
        ))}
        {leaves.map((leaf, index) => (
          <text key={leaf} x={center(levels.length - 1, index)} y={bottom + high + 17}>
            {leaf}
          </text>
        ))}
      </svg>
      <span className="hidden">{label}</span>
    </div>
  );
}
