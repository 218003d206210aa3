/** The text that this lesson shows to learners. */
import { workloadParameter, type Parameter, type Rule } from "#sdk";
import { DURABLE_LEASE, FENCING_TOKEN, LEASE_EXPIRY } from "../../protocols/lease-lock/rules.ts";

// What each rule is for, and what history knows it by.

export const rules: readonly Rule[] = [
  {
    id: FENCING_TOKEN,
    label: "fencing token",
    eli5: "The owl looks at the number on the ribbon. Who comes with a smaller one than it has seen is sent away. Without it, a child who has dozed off wakes up and writes an old number over the new one.",
    expert:
      "The storage refuses requests whose token is smaller than the greatest that it has seen. Off: a holder that was paused after its last look at the clock, or whose packet was delayed, overwrites what a newer holder has written.",
    source: "Kleppmann 2016; Burrows 2006 §2.4",
    realWorld:
      "Jepsen found etcd’s locks unsafe by themselves (2020), and etcd has since carried a program that plays this very pause, without the token and with it. Redlock gives out no growing number (Kleppmann 2016); Redis’s manual advises fencing tokens since 2022. Chubby has had them from the start, as sequencers; Hazelcast named a lock after them, FencedLock.",
  },
  {
    id: LEASE_EXPIRY,
    label: "lease expiry",
    eli5: "When the sand has run out the turn is free again, whether the child comes back or not. Without it, one child who has gone home ill keeps all others waiting for ever.",
    expert:
      "The service ends a lease when its term is over by its own clock. Off: the lock is held until it is released, and a holder that has crashed, or whose release is lost, blocks everybody for good, itself included after a restart.",
    source: "Gray & Cheriton 1989 §2",
    realWorld:
      "RustFS listed locks of owners long gone, up to 448,679 s old, whose entries never expired; requests hung on them until they were removed by hand (issue 5939, 2026). Chubby, ZooKeeper and etcd bind each lock to a session or lease that ends by itself.",
  },
  {
    id: DURABLE_LEASE,
    label: "durable lease",
    eli5: "Grandmother writes down who has the turn, and the number, before she hands it out. Without it, she wakes from a nap and gives the same number to somebody else.",
    expert:
      "Lease and last token are on disk before they are granted. Off: after a restart the service lends a lock that is still lent, and hands out tokens that the storage takes for old ones or for the same holder.",
    source: "Kleppmann 2016; Burrows 2006 §2.9",
    realWorld:
      "Redis’s manual says of Redlock that an instance which restarts without having synced its lock to disk lets a second client in, and advises fsync at every write or to stay down for a lease. Chubby’s masters read the locks from their database when they take over (Burrows 2006 §2.9).",
  },
];

// What a learner may set, and what that does.

export const parameters: readonly Parameter[] = [
  {
    id: "lease",
    label: "Lease duration",
    help: "For how long the lock is lent, by the service’s clock. It counts from the next grant on.",
    range: { min: "2s", max: "60s" },
    values: [
      { value: "4s", label: "4 s" },
      {
        value: "3s",
        label: "3 s",
        help: "A dead holder keeps the others out for less, and a slow one loses its turn sooner.",
      },
      { value: "6s", label: "6 s" },
      { value: "12s", label: "12 s", help: "What Chubby lends its clients to begin with." },
    ],
  },
  {
    id: "work",
    label: "Work time",
    help: "How long a holder works between reading and writing.",
    range: { min: "100ms", max: "30s" },
    values: [
      { value: "800ms", label: "0.8 s" },
      { value: "300ms", label: "0.3 s" },
      { value: "2s", label: "2 s" },
    ],
  },
  workloadParameter,
];

/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  still: {
    label: "Pause the holder",
    key: "S",
    help: "The client that has the turn is paused right after the last look at the clock, until somebody else has had a turn. While all is quiet, Alice and Bob begin.",
  },
  dies: {
    label: "Crash the holder",
    key: "D",
    help: "Who holds the lock crashes, and does not come back by itself. While all is quiet, Alice and Bob begin.",
  },
  "late-write": {
    label: "Delayed write",
    key: "L",
    help: "The write of whose turn it is takes so long on its way that somebody else has had a turn. While all is quiet, Alice and Bob begin.",
  },
  "stalled-write": {
    label: "Write arrives after healing",
    help: "The holder’s link to the storage stalls, as over TCP, until somebody else has had a turn. Its write arrives seconds after the repair.",
  },
  "service-restarts": {
    label: "Restart the lock service",
    key: "R",
    help: "The lock service crashes and is back after 0.3 s. While all is quiet, Alice and Bob begin before.",
  },
};
