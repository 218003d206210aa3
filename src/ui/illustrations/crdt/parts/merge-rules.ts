/** The rules of the puzzle about merging, and the search that tries to break each one. */

/** The likes in n1's entry and in n2's entry. */
export type Counter = readonly [number, number];

export const WRITERS = ["n1", "n2"] as const;
export type Writer = (typeof WRITERS)[number];

export const COPIES: Readonly<Record<Writer, Counter>> = { n1: [2, 0], n2: [0, 1] };
export const MAX_MERGES = 5;

export interface Rule {
  readonly name: string;
  readonly merge: (own: number, incoming: number) => number;
  /** What the rule shows, once the learner has decided it. */
  readonly moral: string;
}

export const RULES: readonly Rule[] = [
  {
    name: "Overwrite each entry",
    merge: (_, incoming) => incoming,
    moral: "Order matters, so it isn’t commutative.",
  },
  {
    name: "Add up each entry",
    merge: (own, incoming) => own + incoming,
    moral: "Repeats matter, so it isn’t idempotent.",
  },
  {
    name: "Keep the larger number",
    merge: Math.max,
    moral: "Order and repeats never matter.",
  },
];

/** Returns what an empty replica has after it merges these writers' copies, in order. */
export const mergeAll = ({ merge }: Rule, order: readonly Writer[]): Counter =>
  order.reduce<Counter>(([a, b], id) => [merge(a, COPIES[id][0]), merge(b, COPIES[id][1])], [0, 0]);

export const hasBoth = (order: readonly Writer[]): boolean =>
  WRITERS.every((id) => order.includes(id));

/** Returns whether an order has both copies, but ends differently than merging each one once, in turn. */
export const breaks = (rule: Rule, order: readonly Writer[]): boolean =>
  hasBoth(order) && mergeAll(rule, order).join() !== mergeAll(rule, WRITERS).join();

const startingWith = (order: readonly Writer[]): (readonly Writer[])[] =>
  order.length > MAX_MERGES
    ? []
    : [order, ...WRITERS.flatMap((id) => startingWith([...order, id]))];

/** Every way in which the learner can merge both copies. */
export const ORDERS = startingWith([]).filter(hasBoth);
