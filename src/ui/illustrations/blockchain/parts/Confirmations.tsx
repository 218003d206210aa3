/** The blocks that confirm the payment to the shop. */
import { color, Explained, Mark, Text } from "../../kit/index.ts";

interface ConfirmationsProps {
  /** The centers of the confirming blocks, oldest first. */
  readonly places: readonly Record<"x" | "y", number>[];
  /** A block's width. */
  readonly size: number;
  /** Whether there's room above the blocks for a bracket with their count. */
  readonly hasCount: boolean;
}

/** Marks the confirming blocks with check marks and a bracket. */
export function Confirmations({ places, size, hasCount }: ConfirmationsProps) {
  const [first, last] = [places[0], places.at(-1)];
  if (!first || !last) return null;
  const top = first.y - 0.8 * size - 8;
  // Check marks would bury a long chain's small blocks, so its bracket stands alone.
  const checked = hasCount && size < 30 ? [] : places;
  return (
    <>
      {checked.map(({ x, y }) => (
        <Explained
          key={x}
          as="Confirmation: the payment’s block or a later one, on the shop’s branch"
          forChild="Check mark: a page that the baker counts"
        >
          <Mark
            kind="check"
            x={x + 0.48 * size}
            y={y - 0.58 * size}
            size={Math.max(13, 0.46 * size)}
          />
        </Explained>
      ))}
      {hasCount && (
        <>
          <path
            d={`M${first.x - 0.8 * size} ${top + 6} v-6 H${last.x + 0.9 * size} v6`}
            strokeWidth={2.5}
            style={{ fill: "none", stroke: color("good") }}
          />
          <Text
            x={Math.max(64, (first.x + last.x) / 2)}
            y={top - 12}
            text={`${places.length} confirmation${places.length > 1 ? "s" : ""}`}
            hue="good"
            size={size > 30 ? 16 : 13}
          />
        </>
      )}
    </>
  );
}
