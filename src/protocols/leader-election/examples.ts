/** These puzzles don't depend on the run, so they have no facts. */
import { fixedPicture } from "#sdk";

export const examples = [
  fixedPicture("seating", {
    name: "leader-election/seating",
    title: "Which order costs the most?",
  }),
  fixedPicture("quorum", { name: "leader-election/quorum", title: "Three ways to split the bank" }),
];
