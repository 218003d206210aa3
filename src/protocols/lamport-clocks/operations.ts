/** What each process's updates do to the shared value x. The operations don't commute, so their order matters. */
import type { NodeId } from "#sdk";
import type { Update } from "./messages.ts";

const OPERATIONS: Readonly<Record<NodeId, { readonly text: string; to(x: number): number }>> = {
  p: { text: "+5", to: (x) => x + 5 },
  q: { text: "+1", to: (x) => x + 1 },
  r: { text: "×2", to: (x) => 2 * x },
  s: { text: "−3", to: (x) => x - 3 },
  t: { text: "×3", to: (x) => 3 * x },
  u: { text: "+7", to: (x) => x + 7 },
  v: { text: "−2", to: (x) => x - 2 },
  w: { text: "×4", to: (x) => 4 * x },
  y: { text: "+9", to: (x) => x + 9 },
};

/** Returns an update's operation as text, such as `+5`. */
export const operationOf = ({ origin }: Update): string => OPERATIONS[origin]!.text;

/** Returns the value of x after these updates. It starts at 10. */
export const valueAfter = (updates: readonly Update[]): number =>
  updates.reduce((x, { origin }) => OPERATIONS[origin]!.to(x), 10);
