import type { Restaurant } from "../../../../protocols/agents/restaurant.ts";
import type { Mood } from "../../kit/index.ts";

/** Alice is shocked by a winning bid of this many dollars or more. */
const STEEP_PRICE = 8;

/** Returns what Alice says about the state of her job, in a long and a short form, or null if she has no comment. */
export function reactionTo({
  detail,
  contractors,
  charges,
  state,
  heard,
  cancel,
}: Restaurant): { long: string; short: string; mood: Mood } | null {
  const price = contractors.find(({ isHired }) => isHired)?.bid ?? 0;
  if (detail === "none" && price >= STEEP_PRICE)
    return { long: `$${price}?! That’s robbery!`, short: `$${price}?! Ouch!`, mood: "sad" };
  if (charges.length > 1) return { long: "I ordered ONE!", short: "Two?!", mood: "sad" };
  if (state !== "completed") return null;
  if (detail === "bill" && heard !== "completed")
    return { long: "Hello? Anyone?", short: "Hello?", mood: "worried" };
  if (cancel && heard === "completed")
    return { long: "It was worth a try.", short: "Oh, well.", mood: "neutral" };
  return null;
}
