import type { Library } from "../../../../protocols/scatter-gather/library.ts";
import { along, Arrow, Chip, useEnvironment, type Point } from "../../kit/index.ts";
import { wasHedged } from "./props.tsx";

interface Props {
  readonly facts: Library;
  /** The position of the leaf that has the spare copy. */
  readonly index: number;
  readonly ends: readonly [Point, Point];
  readonly isWide: boolean;
  /** Hides a crash, which the root can't see. */
  readonly isHidden: boolean;
}

/** Draws the hedge that a leaf got for its neighbor's shard, if any, and what came of it. */
export function Hedge({ facts: { leaves, waits, hedged }, index, ends, isWide, isHidden }: Props) {
  const { nodeOf, isForChild } = useEnvironment();
  const isDown = nodeOf(leaves[index]!.id)?.status === "crashed";
  const wait = waits.at(index - 1);
  if (!wait || !wasHedged(wait, hedged)) return null;
  // The other hedges would distract from one that was counted twice.
  if (!wait.isCountedTwice && waits.some((one) => one.isCountedTwice)) return null;
  const { answered, original, isCountedTwice, shard } = wait;
  const hasWon = answered !== null && answered !== original;
  const isLost = isDown && !isHidden && !hasWon;
  const [outcome, hue] = isCountedTwice
    ? (["twice", "bad"] as const)
    : hasWon
      ? (["won", "good"] as const)
      : isLost
        ? ([isWide ? "no reply" : "lost", "bad"] as const)
        : ([answered === null ? "sent" : "wasted", "warning"] as const);
  const text = isWide
    ? `Shard ${shard} hedge\n${isCountedTwice ? "counted twice" : outcome}`
    : outcome;
  const [x, y] = along(...ends, isWide ? 0.66 : 0.7);
  return (
    <g pointerEvents="none">
      <Arrow from={ends[0]} to={ends[1]} hue="warning" width={3.5} isLost={isLost} />
      {(!isForChild || hasWon) && (
        <Chip
          x={x}
          y={y}
          text={isForChild ? "I helped!" : text}
          hue={hue}
          look={isCountedTwice ? "solid" : "soft"}
          size={isWide && isCountedTwice ? 17 : 13}
        />
      )}
    </g>
  );
}
