import type { Term } from "#sdk";

const TOPIC = "The log";

export const terms: readonly Term[] = [
  {
    id: "multi-paxos",
    term: "Multi-Paxos",
    about: TOPIC,
    eli5: "One head cook asks for permission once, and then dictates line after line.",
    expert:
      "One instance of Paxos for each slot of a log. A leader runs phase 1 once for all open slots, and then only phase 2 for each command (Lamport 2001, §3).",
    related: ["slot", "distinguished-proposer", "replicated-state-machine"],
  },
  {
    id: "slot",
    term: "slot",
    also: ["Paxos instance"],
    about: TOPIC,
    eli5: "One numbered line of the recipe.",
    expert:
      "A position in the log of Multi-Paxos. Its command is chosen by an instance of Paxos of its own. Raft says index.",
    related: ["log", "chosen"],
  },
  {
    id: "log-gap",
    term: "gap in a log",
    about: TOPIC,
    eli5: "A line that is still empty, although later lines are settled.",
    expert:
      "A slot whose value is not known to be chosen while that of a later slot is. Nothing behind it can be applied. A new leader fills it with a no-op if no value is reported.",
    related: ["slot", "empty-entry"],
  },
  {
    id: "head-of-line-blocking",
    term: "head-of-line blocking",
    about: TOPIC,
    eli5: "The first in the queue is stuck, so everybody behind has to wait.",
    expert:
      "Where items must be handled in order, one late item delays all later ones, although they are ready.",
    related: ["log-gap", "pipelining"],
  },
  {
    id: "flexible-paxos",
    term: "Flexible Paxos",
    about: TOPIC,
    eli5: "If few cooks can settle a line, a new head cook must ask many.",
    expert:
      "Paxos with different quorums for its two phases. It is safe if every phase 1 quorum intersects every phase 2 quorum (Howard, Malkhi and Spiegelman 2016).",
    related: ["multi-paxos", "quorum-intersection"],
  },
];
