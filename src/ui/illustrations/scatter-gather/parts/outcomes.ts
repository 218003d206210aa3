/** What came of a search's hedges, and how Alice takes her results. */
import type { Library, Wait } from "../../../../protocols/scatter-gather/library.ts";
import { LATE, LONG_WAIT, wasHedged } from "./props.tsx";

/** Returns a hedge's label and its color. `isLost` means that it went to a crashed leaf. */
export function outcomeOf(
  { answered, original, isCountedTwice }: Wait,
  { ended }: Library,
  { isLost, isChallenge, isWide }: Readonly<Record<"isLost" | "isChallenge" | "isWide", boolean>>,
) {
  if (isCountedTwice) return ["twice", "bad"] as const;
  if (answered !== null && answered !== original) return ["won", "good"] as const;
  if (isLost) return ["failed", "bad"] as const;
  if (answered !== null) return ["wasted", "warning"] as const;
  // The final challenge drops no messages, so a hedge that is still out at the reply missed the deadline.
  return isChallenge && ended !== null
    ? ([isWide ? "too late" : "late", "bad"] as const)
    : (["sent", "gray"] as const);
}

/** Returns how Alice takes a search that sent more than one hedge. */
function wasteOf({ waits, hedged }: Library) {
  const hedges = waits.filter((wait) => wasHedged(wait, hedged)).length;
  return hedges > 1
    ? ({ mood: "worried", remark: `${hedges} extra queries?\nWhat a waste!` } as const)
    : null;
}

/** Returns how Alice takes a search that goes over the exercise's budget of one second and one hedge. */
export function overrunOf(facts: Library) {
  if (!facts.hasBudget || facts.waited === null) return null;
  return facts.waited >= LATE
    ? ({ mood: "worried", remark: "Over a second?\nToo slow!" } as const)
    : wasteOf(facts);
}

/** Returns how Alice takes a search that loses the final challenge, given the status of each leaf. */
export function setbackOf(facts: Library, statuses: readonly string[]) {
  const { waits, ended } = facts;
  if (ended === null || statuses.includes("crashed")) return null;
  const missing = waits.find(({ answered }) => answered === null);
  if (missing) return { mood: "sad", remark: `Where are shard\n${missing.shard}’s cats?` } as const;
  return statuses.every((status) => status === "up") ? wasteOf(facts) : null;
}

/** Returns how Alice takes a slow but complete result in the final challenge, where it wins a round. */
export function reliefOf({ waited, searched, waits }: Library) {
  return (waited ?? 0) > LONG_WAIT && searched === waits.length
    ? ({ mood: "happy", remark: "Every cat!\nWorth the wait." } as const)
    : null;
}

/** Returns what the client says once her search has ended. */
export function remarkOf(
  { hedged, waited, isAnswered, hits, waits, searched }: Library,
  statuses: readonly string[],
): string | null {
  if (waited === null) return null;
  if (!isAnswered || hits.length === 0) return "I’m getting a dog.";
  if (new Set(hits.map(({ shard, score }) => `${shard} ${score}`)).size < hits.length)
    return "I’m seeing double!";
  if (searched < waits.length)
    return hits.some(({ emblem }) => emblem === "lion")
      ? "A lion? Well, it’s\ntechnically a cat."
      : "What am I missing?";
  if (waited > LONG_WAIT)
    return hedged === null ? "What took so long?" : "They were kittens\nwhen I asked!";
  const rescues = waits.filter(({ answered, original }) => answered !== original).length;
  return rescues > 1 && statuses.includes("crashed") ? "Outage? Where?" : "Ooh, look! Cats!";
}
