import type { Stone } from "../../../../protocols/lamport-clocks/trails.ts";

/** Returns the indexes of the events that happened before this one, after it, and concurrently with it. */
export function relativesOf(stones: readonly Pick<Stone, "send" | "previous">[], index: number) {
  const causesOf = (i: number) => [stones[i]!.send, stones[i]!.previous].filter((k) => k !== null);
  const [past, future] = [new Set([index]), new Set([index])];
  for (const i of past) for (const cause of causesOf(i)) past.add(cause);
  for (const i of stones.keys()) if (causesOf(i).some((k) => future.has(k))) future.add(i);
  const others = [...stones.keys()].filter((i) => i !== index);
  return {
    before: others.filter((i) => past.has(i)),
    after: others.filter((i) => future.has(i)),
    concurrent: others.filter((i) => !past.has(i) && !future.has(i)),
  };
}
