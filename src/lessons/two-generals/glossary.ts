/** The words of the two generals that only this lesson's texts use, in English. */
import type { Term } from "#sdk";

const TOPIC = "The network, time and faults";

export const terms: readonly Term[] = [
  {
    id: "two-generals-problem",
    term: "two generals’ problem",
    also: ["coordinated attack"],
    about: TOPIC,
    eli5: "Two friends want to meet, or both stay at home. But their notes may get lost.",
    expert:
      "Two processes must act together or not at all, over a link that may lose messages. No protocol guarantees it (Gray 1978).",
    related: ["common-knowledge", "loss-duplication-reordering"],
  },
  {
    id: "indistinguishable",
    term: "indistinguishable",
    about: TOPIC,
    eli5: "Two days that look just the same to you.",
    expert:
      "Two runs in which a process begins alike and receives the same messages. It then does the same in both, whatever happens elsewhere. Most proofs of impossibility rest on this.",
    related: ["two-generals-problem", "flp"],
  },
  {
    id: "common-knowledge",
    term: "common knowledge",
    about: TOPIC,
    eli5: "You know it, your friend knows it, you know that your friend knows it, and so on.",
    expert:
      "Everybody knows it, everybody knows that everybody knows it, and so on without end. Acting at the same time needs it, and messages that may be lost cannot bring it about (Halpern and Moses 1990).",
    related: ["two-generals-problem"],
  },
];
