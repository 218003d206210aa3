/** Works out what happens when the learner sorts requests between a video server and a payment server. */

export type Path = "/video" | "/pay";

const CUSTOMERS = ["Hana", "Gus", "Priya", "Omar"];
/** The orders have no pattern, and each has both kinds, so that picking the same server every time fails. */
const ORDERS: readonly (readonly Path[])[] = [
  ["/pay", "/video", "/video", "/pay"],
  ["/video", "/pay", "/pay", "/pay"],
  ["/video", "/video", "/pay", "/video"],
  ["/pay", "/pay", "/video", "/pay"],
  ["/video", "/pay", "/video", "/video"],
];

/** Returns a round's requests. `isServed` is null for one that the learner hasn't sent yet. */
export function requestsOf(round: number, sent: readonly Path[]) {
  return ORDERS[round % ORDERS.length]!.map((path, i) => ({
    name: CUSTOMERS[i]!,
    path,
    isServed: i < sent.length ? sent[i] === path : null,
  }));
}
