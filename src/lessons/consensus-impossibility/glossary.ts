/** The words of the impossibility of consensus that only this lesson's texts use, in English. */
import type { Term } from "#sdk";

const TOPIC = "The network, time and faults";

export const terms: readonly Term[] = [
  {
    id: "adversarial-scheduler",
    term: "scheduler",
    also: ["adversary"],
    about: TOPIC,
    eli5: "A postman who brings every letter, but chooses when.",
    expert:
      "What chooses the order in which messages arrive. A guarantee must hold for every order, so proofs think of it as an opponent that knows the protocol and sees the nodes’ states.",
    related: ["asynchronous-model", "flp"],
  },
  {
    id: "bivalent",
    term: "bivalent",
    about: TOPIC,
    eli5: "It can still go either way.",
    expert:
      "A state of the whole system from which some order of messages leads to the decision 0 and another to 1. No node has decided in it.",
    related: ["flp", "adversarial-scheduler"],
  },
  {
    id: "partial-synchrony",
    term: "partial synchrony",
    about: TOPIC,
    eli5: "Letters are never later than some limit, but nobody tells you the limit.",
    expert:
      "Delays have a bound that is unknown, or that holds only from an unknown time on. Consensus can then be solved (Dwork, Lynch and Stockmeyer 1988).",
    related: ["asynchronous-model", "synchronous-model"],
  },
  {
    id: "randomised-consensus",
    term: "randomised consensus",
    about: TOPIC,
    eli5: "When you cannot tell what the others want, toss a coin.",
    expert:
      "Nodes make random choices that the scheduler cannot foresee. They never disagree, and decide with probability 1, but within no fixed number of rounds (Ben-Or 1983).",
    related: ["flp", "consensus"],
  },
];
