/** What each rule is for, and what history knows it by. */
import type { Rule } from "../../../kernel/settings.ts";
import { ADOPT, ENOUGH_PROPOSALS, MAJORITY } from "../round.ts";

export const rules: readonly Rule[] = [
  {
    id: MAJORITY,
    label: "majority",
    eli5: "Say “most of us want this” only if you have read it from most of your friends.",
    expert:
      "A node proposes a value only if more than n/2 have voted for it. Off: it proposes its own vote, so one round has proposals for both values.",
    source: "Ben-Or 1983",
    realWorld:
      "Raft keeps the same rule for its elections: a leader needs the votes of a majority, so a term has at most one (Ongaro and Ousterhout 2014).",
  },
  {
    id: ENOUGH_PROPOSALS,
    label: "enough proposals",
    eli5: "Go out to play only when so many have said it that no friend can miss it.",
    expert:
      "A node decides only on f + 1 proposals. Off: one is enough, and the others may never hear of that one.",
    source: "Ben-Or 1983",
    realWorld:
      "In Paxos a value is chosen only when a majority has accepted it, for the same reason (Lamport, Paxos Made Simple, 2001).",
  },
  {
    id: ADOPT,
    label: "adopt",
    eli5: "If a friend writes “most of us want this”, want it too. Somebody may be outside already.",
    expert:
      "A node that hears a proposal for a value votes for it next, because another node may have decided it. Off: it falls back as if it had heard none.",
    source: "Ben-Or 1983",
    realWorld:
      "A Paxos proposer must take over the latest accepted value that it hears of: invariant P2c (Lamport, Paxos Made Simple, 2001).",
  },
];
