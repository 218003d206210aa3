/** Works out what a refusal triggers in a choreographed saga, from who listens to each service's event. */

/** The traveler and her services, from left to right. */
export const PARTIES = ["c1", "flight", "hotel", "car"] as const;
export type Party = (typeof PARTIES)[number];
export type Service = Exclude<Party, "c1">;

/** Who hears each service's event. A service that points to itself has no listener. */
export type Wiring = Readonly<Record<Service, Party>>;

/** The steps that committed before the car was refused, with their prices, in the order in which to undo them. */
const BOOKED = [
  ["hotel", 300],
  ["flight", 400],
] as const;

/** Follows the events from the car's refusal. A service cancels only once, so a loop ends the chain. */
export function rippleOf(wiring: Wiring) {
  const chain: Party[] = [];
  let next: Party = "car";
  while (!chain.includes(next)) {
    chain.push(next);
    if (next !== "c1") next = wiring[next];
  }
  const owed = BOOKED.reduce((sum, [id, price]) => sum + (chain.includes(id) ? 0 : price), 0);
  const isInOrder = BOOKED.every(([id], i) => chain[i + 1] === id);
  const isTold = chain.includes("c1");
  return { chain, owed, isInOrder, isTold, isSolved: isInOrder && isTold };
}

/** Returns what the traveler says about the outcome. */
export function reactionTo({ owed, isInOrder, isTold }: ReturnType<typeof rippleOf>): string {
  if (owed > 0)
    return isTold
      ? `No trip, and I\nstill pay $${owed.toLocaleString("en-US")}?!`
      : `I paid $${owed.toLocaleString("en-US")}.\nWhere’s my trip?`;
  if (!isInOrder) return "Refunded, but not\nin reverse order.";
  return isTold ? "No trip, no bill.\nGood to know!" : "I’m still packing!\nNo one told me.";
}
