import type { Restaurant } from "../../../../protocols/agents/restaurant.ts";
import type { Mood } from "../../kit/index.ts";

/** The facts that Alice reacts to. */
export type Job = Pick<
  Restaurant,
  "detail" | "contractors" | "charges" | "dishes" | "heard" | "silentSince" | "cancel" | "reported"
>;

/** Alice is shocked by a winning bid of this many dollars or more. */
const STEEP_PRICE = 8;
/** Alice worries after this much silence, in simulated µs, which is longer than a menu takes. */
const LONG_SILENCE = 1_500_000;

/** Returns what Alice says about the state of her job, in a long and a short form, or null if she has no comment. */
export function reactionTo(
  { detail, contractors, charges, heard, silentSince, cancel, reported }: Job,
  time: number,
): { long: string; short: string; mood: Mood } | null {
  const price = contractors.find(({ isHired }) => isHired)?.bid ?? 0;
  if (detail === "none" && price >= STEEP_PRICE)
    return { long: `$${price}?! That’s robbery!`, short: `$${price}?! Ouch!`, mood: "sad" };
  if (detail === "none" && price > 0)
    return { long: `$${price}? It’s a deal!`, short: "Deal!", mood: "happy" };
  // Alice can't tell a wrong menu from a right one.
  if (detail === "menu" && heard === "completed" && charges.length === 1 && !cancel)
    return { long: "Looks great!", short: "Great!", mood: "happy" };
  if (charges.length > 1 && heard === "completed")
    return { long: "I ordered ONE!", short: "Two?!", mood: "sad" };
  const isWaiting = heard === null || heard === "submitted" || heard === "working";
  if (detail === "bill" && isWaiting && time - (silentSince ?? time) > LONG_SILENCE)
    return { long: "Hello? Anyone?", short: "Hello?", mood: "worried" };
  if (!cancel || reported.length > 1) return null;
  if (heard === "completed")
    return { long: "It was worth a try.", short: "Oh, well.", mood: "neutral" };
  if (heard === "canceled") return { long: "Nothing to pay!", short: "Phew!", mood: "happy" };
  return null;
}

/** Returns the harm that a “completed” report hides from Alice, or null if there isn't any. */
export function harmOf({ detail, charges, dishes, heard }: Job) {
  if (heard !== "completed") return null;
  if (charges.length > 1) return "pays twice";
  return detail === "menu" && dishes.some(({ result }) => result === "wrong") ? "but wrong" : null;
}
