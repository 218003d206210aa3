/** What the promises are called, and what is said when one breaks. */
import { formatZxid } from "../history.ts";
import { ZAB, type Change } from "./notes.ts";

export const invariantInfo = {
  primaryOrder: {
    id: "primary-order",
    title: "Primary order",
    eli5: "A leader’s change is delivered only after all its earlier ones, and never after a change of a later leader.",
    source: ZAB,
  },
  totalOrder: {
    id: "total-order",
    title: "Total order",
    eli5: "All servers deliver the same changes in the same order.",
    source: ZAB,
  },
  primaryIntegrity: {
    id: "primary-integrity",
    title: "Primary integrity",
    eli5: "A new leader builds on every earlier change that any server ever delivers.",
    source: ZAB,
  },
};

type At = Change & { readonly node: string };

export const results = {
  skipped: (node: string, change: Change) => ({
    eli5: `${node} has glued block ${change.value} in place, but a block below it is missing.`,
    expert: `${node} delivers ${formatZxid(change)} without ${formatZxid({ ...change, counter: change.counter - 1 })}, on which it depends.`,
  }),
  differ: (position: number, first: At, second: At) => ({
    eli5: `${first.node} and ${second.node} have glued different blocks into place ${position} of their towers.`,
    expert: `At position ${position}, ${first.node} has delivered ${formatZxid(first)}, but ${second.node} delivers ${formatZxid(second)}.`,
  }),
  missed: (opening: At, delivered: At) => ({
    eli5: `${opening.node} builds on without block ${delivered.value}, which ${delivered.node} has glued in place.`,
    expert: `${opening.node} has computed ${formatZxid(opening)} without ${formatZxid(delivered)}, which ${delivered.node} has delivered.`,
  }),
};
