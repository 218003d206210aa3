/** Three ways to take 10 of Bob's 100 coins, and what later messages do to each. */

export type Arrival = "retry" | "gift";

/** Bob's balance after his first request, and the amount that Carol pays him. */
const PAID = 90;
export const GIFT = 20;

/** Each request has a rule for what another copy of it does to the balance. */
export const REQUESTS = [
  { text: "Subtract 10", repeat: (coins: number) => coins - 10 },
  { text: "Set to 90", repeat: () => PAID },
  { text: "Subtract 10\nwith an ID", repeat: (coins: number) => coins },
];

/** Returns Bob's balance after these arrivals, if each retry has the given effect. */
export const balanceAfter = (arrivals: readonly Arrival[], repeat: (coins: number) => number) =>
  arrivals.reduce((coins, arrival) => (arrival === "gift" ? coins + GIFT : repeat(coins)), PAID);

/** Returns the correct balance, which no retry affects. */
export const dueAfter = (arrivals: readonly Arrival[]): number =>
  balanceAfter(arrivals, (coins) => coins);
