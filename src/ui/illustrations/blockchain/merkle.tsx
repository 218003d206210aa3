/** A Merkle tree joins the payments' hashes in pairs, up to its root. */
import type { Merkle } from "../../../protocols/nakamoto/merkle.ts";
import { Arrow, Chip, Text, type Drawing, type PictureProps } from "../kit/index.ts";

const yOf = (depth: number): number => 15 + 44 * depth;

function Picture({ facts: { payments, levels }, width, height }: PictureProps<Merkle>) {
  const xOf = (depth: number, i: number): number => (width * (i + 0.5)) / 2 ** depth;
  return (
    <g>
      {levels.map((hashes, depth) =>
        hashes.map((hash, i) => (
          <g key={`${depth} ${i}`}>
            {depth > 0 && (
              <Arrow
                from={[xOf(depth, i), yOf(depth) - 12]}
                to={[xOf(depth - 1, Math.floor(i / 2)) + (i % 2 ? 18 : -18), yOf(depth - 1) + 15]}
                hue="gray"
                width={2}
              />
            )}
            <Chip
              x={xOf(depth, i)}
              y={yOf(depth)}
              text={depth === 0 ? `root: ${hash}` : hash}
              hue="blue"
              look={depth === 0 ? "solid" : "soft"}
              size={14}
            />
          </g>
        )),
      )}
      {payments.map((text, i) => (
        <Text key={text} x={xOf(levels.length - 1, i)} y={height - 12} text={text} size={14} />
      ))}
    </g>
  );
}

export default {
  sizes: [[340, 140]],
  describe: ({ facts }) => `${facts.payments.length} payments are hashed in pairs, up to one root.`,
  Picture,
} satisfies Drawing<Merkle>;
