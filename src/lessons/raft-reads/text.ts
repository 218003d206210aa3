/** The text that this lesson shows to learners. */
import { workloadParameter, type Parameter, type Rule } from "#sdk";
import { serversParameter } from "../../protocols/raft/lesson.ts";

// What each rule is for, and what history knows it by.

export const rules: readonly Rule[] = [
  {
    id: "read-index",
    label: "read index",
    eli5: "Before a captain answers, it asks around whether it is still captain. Without it a captain who was replaced, and does not know it, tells what is no longer true.",
    expert:
      "A leader answers a read only after a majority has acknowledged a round of heartbeats that began after the read came. Off: a deposed leader serves stale reads.",
    source: "Ongaro 2014 §6.4",
    realWorld:
      "etcd, April 2014: “consistent” reads were answered by leaders that had been deposed (etcd-io/etcd issue 741, found with Jepsen). Ongaro’s dissertation warns of it, citing etcd and Consul.",
  },
  {
    id: "lease-bounds-drift",
    label: "lease bounds drift",
    eli5: "A captain trusts its own timer less than the others’, for timers may run fast or slow. Without it a slow timer lets it answer when there is a new captain already.",
    expert:
      "A lease lasts the least election timeout divided by the bound on how much faster one clock may run than another. Off: it lasts the whole timeout by the leader’s clock, and a slow leader outlives its followers’ promises.",
    source: "Ongaro 2014 §6.4.1",
    realWorld:
      "Gray and Cheriton named clock drift as what leases stand or fall with (1989). Berkeley DB wants the fastest and slowest clock stated before it grants master leases (rep_set_clockskew); etcd’s Raft library warns that lease reads are unsafe under unbounded drift.",
  },
];

// What a learner may set, and what that does.

export const parameters: readonly Parameter[] = [
  {
    id: "reads",
    label: "Read mode",
    help: "How a read is answered.",
    values: [
      {
        value: "read-index",
        label: "ReadIndex",
        help: "The leader asks a majority whether it still leads, and answers from its state.",
      },
      {
        value: "lease",
        label: "Lease",
        help: "A majority's last answers are a promise for a while: the leader answers at once.",
      },
      {
        value: "log",
        label: "Via the log",
        help: "A read is an entry of the log like a write.",
      },
      {
        value: "follower",
        label: "Any server",
        help: "The server that is asked answers from its own state, be it old or new.",
      },
    ],
  },
  workloadParameter,
  { ...serversParameter("How many servers the cluster has.", 3, 5), excludeFromSearch: true },
];

/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  "stale-leader": {
    label: "Isolate the leader",
    key: "S",
    help: "The leader and client c1 are cut off from the others, which elect another leader and write on.",
  },
  "slow-clock": {
    label: "Slow clock on the leader",
    key: "K",
    help: "The leader's clock runs slow and the others' fast, as far as was reckoned with; a second later the leader is cut off with c1.",
  },
  "lagging-follower": {
    label: "Lagging follower",
    key: "Z",
    help: "A follower no longer hears the leader for six seconds, but clients still reach it.",
  },
};
