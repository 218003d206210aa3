/** One node of a Merkle tree, with what is known about its hashes. */
import {
  At,
  color,
  EDGE,
  Explained,
  SCENERY,
  shade,
  SURFACE,
  Text,
  tint,
} from "../../kit/index.ts";

/** This word stands in for a hash that n2 compared but never sent. */
export const UNSEEN = "differs";

export interface Fork {
  /** The hashes to show, starting with n1's. */
  readonly hashes: readonly string[];
  readonly verdict: "good" | "bad" | null;
  /** Whether a hash above it matched, so that no one has to look at it. */
  readonly isSkipped: boolean;
  /** Whether the hashes differed when they were compared, and match now. */
  readonly isRepaired?: boolean;
  /** Whether its hash is on the way to the other replica. */
  readonly isInFlight?: boolean;
}

/** Returns the legend's entry for a fork's plate. */
function meaningOf({ hashes, verdict, isSkipped, isInFlight }: Fork) {
  if (isInFlight) return "In flight: this hash is in the message";
  if (isSkipped) return false;
  if (verdict === "good") return "Match: A and B have the same hash here";
  if (hashes[1] === UNSEEN) return "B’s mismatch: B says that its hash differs";
  if (verdict === "bad") return "Mismatch: A’s and B’s hashes differ here";
  if (hashes.length > 1) return "To compare: A’s hash, with B’s under it";
  return hashes.length === 0 && "Unknown: not compared yet";
}

/** Draws a fork's hashes on a plate, or on a leaf at the lowest level. */
export function Plate({ fork, isLeaf, isWide }: { fork: Fork; isLeaf: boolean; isWide: boolean }) {
  const { verdict, isSkipped } = fork;
  // Two hashes that are known to match are replaced by a word.
  const hashes = verdict === "good" ? ["same"] : fork.hashes;
  const [w, h, r] = isWide ? [37, 22, 20] : [21, 18, 12];
  const isPair = hashes.length > 1;
  const fill =
    verdict === "bad" ? shade("bad") : verdict ? tint("good", 0.3) : isPair ? SCENERY.sun : SURFACE;
  const ink = verdict === "bad" ? { fill: SURFACE } : {};
  const paint = fork.isInFlight
    ? { fill: tint("blue", 0.35), stroke: color("blue") }
    : { fill, stroke: verdict ? color(verdict) : EDGE };
  return (
    <>
      {/* This hides the branches behind a faded plate. */}
      {isSkipped && (
        <rect x={-w} y={-h} width={2 * w} height={2 * h} style={{ fill: SCENERY.sky }} />
      )}
      <Explained
        as={meaningOf(fork)}
        forChild={
          verdict === "good"
            ? "Same: the two codes match"
            : verdict === "bad" && "Different: the two codes don’t match"
        }
      >
        <At opacity={isSkipped ? 0.4 : 1}>
          {isLeaf ? (
            <path
              d={`M${-w} ${-h} H${w - r} q${r} 0 ${r} ${r} V${h} H${r - w} q${-r} 0 ${-r} ${-r} Z`}
              strokeWidth={2}
              style={paint}
            />
          ) : (
            <rect x={-w} y={-h} width={2 * w} height={2 * h} rx={8} strokeWidth={2} style={paint} />
          )}
          {hashes.length === 0 && <Text text={isSkipped ? "skip" : "?"} size={isWide ? 17 : 13} />}
          {hashes.map((hash, i) => (
            <Text
              key={i}
              y={isPair ? (i - 0.5) * 0.85 * h : 0}
              text={isPair && isWide ? `n${i + 1}: ${hash}` : hash}
              size={!isWide ? 13 : isPair ? 14 : 17}
              weight={isPair || fork.isInFlight ? 680 : 500}
              {...ink}
            />
          ))}
        </At>
      </Explained>
    </>
  );
}
