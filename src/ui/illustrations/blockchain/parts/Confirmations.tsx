/** The blocks that confirm the payment to the shop. */
import { color, Explained, Mark, Text } from "../../kit/index.ts";

interface ConfirmationsProps {
  /** The centers of the confirming blocks, oldest first. */
  readonly places: readonly Record<"x" | "y", number>[];
  /** A block's width. */
  readonly size: number;
  /** Whether there's room above the blocks for a bracket with their count. */
  readonly hasCount: boolean;
  /** Whether a secret branch is keeping up with these blocks. */
  readonly isAtRisk: boolean;
}

/** Marks the confirming blocks with a bracket and check marks, or with clocks while they're at risk. */
export function Confirmations({ places, size, hasCount, isAtRisk }: ConfirmationsProps) {
  const [first, last] = [places[0], places.at(-1)];
  if (!first || !last) return null;
  const hue = isAtRisk ? "warning" : "good";
  const top = first.y - 0.8 * size - 8;
  // Check marks would bury a long chain's small blocks, so its bracket stands alone.
  const checked = hasCount && size < 30 ? [] : places;
  return (
    <>
      {checked.map(({ x, y }) => (
        <Explained
          key={x}
          as={
            isAtRisk
              ? "Confirmation at risk: a secret branch is tied or ahead"
              : "Confirmation: the payment’s block or a later one, on the shop’s branch"
          }
          forChild={!isAtRisk && "Check mark: a page that the baker counts"}
        >
          <Mark
            kind={isAtRisk ? "waiting" : "check"}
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
            style={{ fill: "none", stroke: color(hue) }}
          />
          <Text
            x={Math.max(64, (first.x + last.x) / 2)}
            y={top - 12}
            text={`${places.length} confirmation${places.length > 1 ? "s" : ""}`}
            hue={hue}
            size={size > 30 ? 16 : 13}
          />
        </>
      )}
    </>
  );
}
