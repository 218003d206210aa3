/** What each rule is for, and what history knows it by. */
import type { Rule } from "../../../kernel/settings.ts";
import { CLIENT_STAMP, HYBRID_CLOCK } from "../../../protocols/hybrid-logical-clocks/state.ts";

export const rules: readonly Rule[] = [
  {
    id: HYBRID_CLOCK,
    label: "hybrid clock",
    eli5: "If a note has a later time than your clock, you go on from the note. Without it, everybody writes down what the clock on the wall shows.",
    expert:
      "Timestamps are hybrid logical clocks: l, the highest physical time heard of, and c, which counts within it. Off: a write is stamped with its replica’s physical clock alone. Where that clock is behind, an acknowledged write loses to one that its client had read.",
    source: "Kulkarni et al. 2014, Figure 5",
    realWorld:
      "Cassandra, and Riak where the last write wins, stamp with wall clocks; Kingsbury described in 2013 what is lost that way (“The trouble with timestamps”). CockroachDB and MongoDB stamp with hybrid time.",
  },
  {
    id: CLIENT_STAMP,
    label: "client stamp",
    eli5: "Children remember the latest time that they have been told, and say it wherever they go. Without it, a child that walks faster than the messengers takes the kiosk by surprise.",
    expert:
      "A request bears the latest timestamp that its client has met, and is received as a message of that timestamp. Off: a client that changes replicas carries what it knows past the clocks, as a hidden channel.",
    source: "Tyulenev et al. 2019, gossiping the cluster time; Lamport 1978, anomalous behavior",
    realWorld:
      "MongoDB’s specification for drivers (from server 3.6, 2017): a driver must pass on the highest $clusterTime that it has seen with each command.",
  },
];
