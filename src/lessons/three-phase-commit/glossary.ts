/** The words of three-phase commit that only this lesson's texts use, in English. */
import type { Term } from "#sdk";

const TOPIC = "Transactions";

export const terms: readonly Term[] = [
  {
    id: "three-phase-commit",
    term: "three-phase commit",
    also: ["3PC"],
    about: TOPIC,
    eli5: "Ask everybody for a promise, tell them that all have promised, and only then start.",
    expert:
      "Two-phase commit with a pre-commit between the votes and the commit (Skeen 1981). It does not block when some nodes crash, but a partition can split its decision.",
    related: ["two-phase-commit", "pre-commit", "termination-protocol"],
  },
  {
    id: "pre-commit",
    term: "pre-commit",
    also: ["committable"],
    about: TOPIC,
    eli5: "“All have promised. But don’t start yet!”",
    expert:
      "The message that tells a participant that all have voted Yes. The participant is then committable. It is not the decision: the transaction may still abort.",
    related: ["three-phase-commit", "prepared"],
  },
  {
    id: "termination-protocol",
    term: "termination protocol",
    also: ["backup coordinator"],
    about: TOPIC,
    eli5: "How the shops finish the job when the planner sleeps.",
    expert:
      "What prepared participants do when the coordinator is silent. In three-phase commit one of them collects the others’ states and decides in its place.",
    related: ["cooperative-termination", "blocking"],
  },
];
