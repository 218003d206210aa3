/** Works out what the cache holds when a slow reader's set races a write and its delete. */

/** The fixed moments of the race, in ms after Web 1's query found soup. */
export const [WRITE, DELETE, END] = [40, 70, 120];

interface Span {
  readonly from: number;
  readonly to: number;
  readonly holds: "nothing" | "soup" | "stale soup";
}

/** Returns the cache's contents from the query to the next read, if soup reaches it at `set`. */
export function contentsAfter(set: number): readonly Span[] {
  const removed = set < DELETE ? DELETE : END;
  const stale = Math.max(set, WRITE);
  const spans: Span[] = [
    { from: 0, to: set, holds: "nothing" },
    { from: set, to: stale, holds: "soup" },
    { from: stale, to: removed, holds: "stale soup" },
    { from: removed, to: END, holds: "nothing" },
  ];
  return spans.filter(({ from, to }) => from < to);
}
