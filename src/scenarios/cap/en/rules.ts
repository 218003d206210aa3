/** What each rule is for, and what history knows it by. */
import type { Rule } from "../../../kernel/settings.ts";

export const rules: readonly Rule[] = [
  {
    id: "write-back",
    label: "reads write back",
    eli5: "Before you tell somebody the newest note you saw, pin it to more than half of the boards. Otherwise the next friend may still be told the old one.",
    expert:
      "CP: a read stores the version it is about to return at a majority first. Off: while a write is under way one read returns the new value and a later one the old (new–old inversion).",
    source: "Attiya, Bar-Noy & Dolev 1995, §3",
    realWorld:
      "Lamport named what is missing without it in 1986: a regular register, not an atomic one. Cassandra calls it monotonic quorum reads and gets it from blocking read repair, a choice of each table since 4.0.",
  },
  {
    id: "hinted-handoff",
    label: "hinted handoff",
    eli5: "Keep a list of the friends who have not said “got it”, and tell them again until they do.",
    expert:
      "AP: an unacknowledged Replicate is kept as a durable hint and resent. Off: what was lost in a partition (as datagrams, or with a TCP connection) never reaches the other side, and the replicas do not converge.",
    source: "DeCandia 2007 §4.6",
    realWorld:
      "Amazon’s shopping cart ran on it (Dynamo, 2007). Cassandra writes no more hints once a node has been away for three hours; what it missed after that comes only with a repair.",
  },
];
