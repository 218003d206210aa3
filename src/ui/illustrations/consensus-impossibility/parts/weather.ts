/** The weather tells a rescue from a failure without any words. */
import type { Outcome } from "../../../../protocols/consensus-impossibility/close-ups.ts";
import type { Mountain } from "../../../../protocols/consensus-impossibility/mountain.ts";
import { endingOf } from "./remarks.ts";

export type Weather = "calm" | "sunny" | "stormy";

/** On the mountain, the snow starts after this round. */
export const SNOWY = 10;
/** A strip covers less time, so its storm starts in this round. */
const STRIP_STORM = 6;

/** Returns the weather on the mountain. The sun comes out only if all the hikers are rescued. */
export function weatherOn(facts: Mountain, time: number): Weather {
  const { hikers, decisions, blizzard, hasLinks } = facts;
  if (decisions.length === 0)
    return time >= (blizzard?.at ?? Infinity) || hikers.every(({ round }) => round > SNOWY)
      ? "stormy"
      : "calm";
  // The lab starts over after each decision, so its sky would flicker.
  if (hasLinks || blizzard) return "calm";
  const ending = endingOf(facts, hikers);
  if (ending === null) return "calm";
  return ending === "split" || ending === "missed" ? "stormy" : "sunny";
}

/** Returns the weather in a strip that compares two trips. */
export const weatherAfter = ({ decision, round }: Outcome): Weather =>
  decision !== null ? "sunny" : round >= STRIP_STORM ? "stormy" : "calm";
