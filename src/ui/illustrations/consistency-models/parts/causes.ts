import type { Party } from "../../../../lessons/consistency-models/illustrations.ts";

/** Returns the ID of the client that uses a replica. */
export const guestOf = (replica: string) => replica.replace("n", "c");

/** Names the writes that a causal update depends on: the latest one from each replica, unless it's `known`. */
export function causesOf({ updates }: Party, label: string, known: readonly string[] = []): string {
  const saw = updates.findLast(({ value }) => value === label)?.saw ?? {};
  return updates
    .filter(({ origin, number, value }) => saw[origin] === number && !known.includes(value))
    .map(({ value }) => value)
    .join(", ");
}
