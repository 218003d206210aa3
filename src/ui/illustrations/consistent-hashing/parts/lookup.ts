/** The rules of a lookup on a ring that has a server at every position. */

export const SERVERS = 32;
/** How far ahead the servers in each finger table are. */
export const FINGERS = [1, 2, 4, 8, 16];
export const MAX_HOPS = 3;

export interface Order {
  readonly food: string;
  readonly from: number;
  readonly to: number;
}

export const ORDERS: readonly Order[] = [
  { food: "pizza", from: 0, to: 22 },
  { food: "mango", from: 22, to: 3 },
];

/** Returns every server that has had the order, and whether it can still arrive in time. */
export function follow({ from, to }: Order, hops: readonly number[]) {
  const path = [from];
  for (const hop of hops) path.push((path.at(-1)! + hop) % SERVERS);
  const left = ((to - from + SERVERS) % SERVERS) - hops.reduce((sum, hop) => sum + hop, 0);
  const stillGoing = hops.length < MAX_HOPS ? "going" : "late";
  const fate = left === 0 ? "delivered" : left < 0 ? "overshot" : stillGoing;
  return { path, left, fate } as const;
}
