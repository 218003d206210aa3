/** Pictures that don't come from the run: a puzzle, two mistakes that the protocol never makes, and a summary. */
import { fixedPicture, MILLISECOND, type Micros } from "#sdk";

export const race = fixedPicture("race", {
  name: "caching/race",
  title: "Which arrives first, the set or the delete?",
});

export interface Mistake {
  readonly kind: "delete-first" | "two-setters";
  /** When its beat starts. */
  readonly start: Micros;
}

const mistake = (title: string, facts: Mistake) =>
  fixedPicture(facts.kind, { name: "caching/mistake", title }, facts);

export const deleteFirst = mistake("What if Web 2 deletes first?", {
  kind: "delete-first",
  start: 1_040 * MILLISECOND,
});
export const twoSetters = mistake("What if writers set the copy?", {
  kind: "two-setters",
  start: 1_095 * MILLISECOND,
});

export const policies = fixedPicture("policies", {
  name: "caching/policies",
  title: "Three ways to write",
});
