import type { Term } from "#sdk";

const TOPIC = "Members";

export const terms: readonly Term[] = [
  {
    id: "detection-time",
    term: "detection time",
    about: TOPIC,
    eli5: "How long it takes you to notice that a friend has fallen asleep.",
    expert:
      "The time from a crash until the node is suspected for good. With heartbeats it is at most the timeout plus the delay of the last heartbeat.",
    related: ["failure-detector", "timeout"],
  },
  {
    id: "eventually-perfect",
    term: "eventually perfect failure detector",
    also: ["◇P"],
    about: TOPIC,
    eli5: "You may be wrong at first, but at some point your mistakes stop.",
    expert:
      "A failure detector with strong completeness that, from some unknown time on, suspects no correct process (Chandra and Toueg 1996).",
    related: ["strong-completeness", "detector-accuracy"],
  },
  {
    id: "phi-accrual",
    term: "phi accrual failure detector",
    about: TOPIC,
    eli5: "You learn how each friend knocks, and worry when a silence is unusual for that friend.",
    expert:
      "It reports a level of suspicion, φ = −log10 of the chance that a gap between heartbeats is longer than the present silence. The chance is estimated from recent gaps (Hayashibara et al. 2004).",
    related: ["failure-detector", "heartbeat"],
  },
];
