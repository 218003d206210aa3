import type { Library } from "../../../../protocols/scatter-gather/library.ts";
import { along, Arrow, Chip, useEnvironment, type Point } from "../../kit/index.ts";
import { outcomeOf } from "./outcomes.ts";
import { shardHue, wasHedged, wasHedgedNeedlessly } from "./props.tsx";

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
export function Hedge({ facts, index, ends, isWide, isHidden }: Props) {
  const { leaves, waits, hedged, ended } = facts;
  const { nodeOf, isForChild, isChallenge = false } = useEnvironment();
  const isDown = nodeOf(leaves[index]!.id)?.status === "crashed";
  const wait = waits.at(index - 1);
  if (!wait || !wasHedged(wait, hedged)) return null;
  // The other hedges would distract from one that was counted twice.
  if (!wait.isCountedTwice && waits.some((one) => one.isCountedTwice)) return null;
  const { answered, original, isCountedTwice, shard } = wait;
  const hasWon = answered !== null && answered !== original;
  const isLost = isDown && !isHidden && !hasWon;
  // A lost hedge doesn't matter if the first replica was on time.
  if (isLost && wasHedgedNeedlessly(wait, facts)) return null;
  const [outcome, hue] = outcomeOf(wait, facts, { isLost, isChallenge, isWide });
  const text = isWide
    ? `Shard ${shard}\n${isCountedTwice ? "counted" : "hedge"} ${outcome}`
    : outcome;
  // A hedge whose response counted points back to the root, like any other response.
  const [from, to] = hasWon || isCountedTwice ? ([ends[1], ends[0]] as const) : ends;
  // In a partial result, only the missing shards keep their labels.
  const isAside =
    answered !== null &&
    !isCountedTwice &&
    ended !== null &&
    waits.some((one) => one.answered === null);
  const [x, y] = along(...ends, isWide ? 0.66 : 0.7);
  return (
    <g pointerEvents="none">
      <Arrow from={from} to={to} hue={shardHue(shard)} width={3.5} gap={isWide ? 5 : 0} />
      {!isAside && (!isForChild || hasWon) && (
        <Chip
          x={x}
          y={y}
          text={isForChild ? "I helped!" : text}
          hue={hue}
          look={isCountedTwice || outcome === "wasted" ? "solid" : "soft"}
          size={isWide ? 15 : 13}
        />
      )}
    </g>
  );
}
