/** The enemy, who watches from the city's wall. */
import type { Valley } from "../../../../protocols/two-generals/valley.ts";
import { At, Crown, EDGE, Head, SURFACE, tint } from "../../kit/index.ts";

/** The king has a taunt for each lost message, by its number. */
const TAUNTS = [
  "Just the one army?",
  "Forgot your friend?",
  "Try another ack!",
  "So close! One more?",
  "I can do this all week.",
];

/** Returns what the king says at dawn. */
export function tauntOf({ attackers, captures }: Valley): string | null {
  if (!attackers?.length) return null;
  if (attackers.length > 1)
    return captures.length > 0 ? "Too many runners!" : "Both of you? No fair!";
  if (captures.filter(({ isUnread }) => !isUnread).length > 1) return "I need more cages!";
  return TAUNTS[captures[0]?.number ?? 0] ?? null;
}

/** Draws the king on the origin. He gloats over one attacking army, and surrenders to two. */
export function King({ armies }: { readonly armies: number }) {
  const hasLost = armies > 1;
  return (
    <>
      <g stroke={EDGE} strokeWidth={1.6}>
        {hasLost && (
          <path
            d="M14 -2 L29 -44 L50 -38 L45 -24 L24 -30"
            style={{ fill: `light-dark(${SURFACE}, var(--ink))` }}
          />
        )}
        <path d="M-16 0 Q-16 -13 0 -13 Q16 -13 16 0 Z" style={{ fill: tint("purple", 0.8) }} />
      </g>
      <Head
        y={-22}
        size={28}
        look={7}
        mood={hasLost ? "sad" : armies === 1 ? "happy" : "neutral"}
      />
      <At x={hasLost ? -8 : 0} y={-39} rotate={hasLost ? -28 : 0}>
        <Crown size={27} />
      </At>
    </>
  );
}
