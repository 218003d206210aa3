/** The text that this lesson shows to learners. */
import { workloadParameter, integerRange, type Parameter, type Rule } from "#sdk";
import { FENCING } from "../../protocols/fenced-failover/disk.ts";
import { MAJORITY } from "../../protocols/fenced-failover/state.ts";

// What each rule is for, and what history knows it by.

export const rules: readonly Rule[] = [
  {
    id: MAJORITY,
    label: "majority",
    eli5: "Before an officer takes the next hat, more than half must say “I hear no drum either, take it”. Who asks nobody may take the same number as another.",
    expert:
      "A server claims the disk only with the votes of a majority, each of which is given once in an epoch and not while a primary is heard. Off: a server that hears no heartbeat takes the next epoch by itself; two may take the same, and the disk cannot tell them apart.",
    source: "Davidson, Garcia-Molina & Skeen 1985; Gifford 1979",
    realWorld:
      "Elasticsearch left it to its administrators up to version 6: discovery.zen.minimum_master_nodes had to be set to more than half by hand, and did not help where partitions overlapped (issue 2488, 2012). Redis Sentinel needs a majority of its sentinels for a failover, however few have to agree that the primary is down.",
  },
  {
    id: FENCING,
    label: "fencing",
    eli5: "The helmsman looks at the number on the hat and does nothing for a lower one than he has seen. Otherwise a captain who has slept writes over what the new one has written.",
    expert:
      "Each request to the disk bears its primary’s epoch as a token; the disk refuses tokens lower than the highest that has claimed it. Off: a deposed primary that was paused or cut off still changes the disk, with block numbers from before.",
    source: "Burrows 2006 §2.4, sequencers; Kleppmann 2016, fencing tokens",
    realWorld:
      "GitHub, 2 February 2010: the standby of a pair of file servers was to kill the primary before it took over, and did not kill it quickly enough: a split-brain pair, slow to clean up. Pacemaker has fencing on and stops what has no quorum unless told otherwise (stonith-enabled, no-quorum-policy); GFS mounts nothing without it.",
  },
];

// What a learner may set, and what that does.

export const parameters: readonly Parameter[] = [
  {
    id: "silence",
    range: { min: "500ms", max: "10s" },
    label: "Failover timeout",
    help: "How long a standby hears no heartbeat before it wants to take over, and by chance up to twice that. Heartbeats come every 0.4 s.",
    values: [
      { value: "1200ms", label: "1.2 s" },
      {
        value: "600ms",
        label: "0.6 s",
        help: "Back in service sooner, and deceived more often.",
      },
      {
        value: "3s",
        label: "3 s",
        help: "Rarely deceived, and longer without a primary.",
      },
    ],
  },
  workloadParameter,
  {
    id: "servers",
    label: "Servers",
    help: "How many servers share the disk. A takeover needs the votes of more than half of them.",
    values: ["3", "5", "9"].map((value) => ({ value, label: value })),
    range: integerRange(2, 9),
    atStart: true,
    excludeFromSearch: true,
  },
];

/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  "crash-primary": {
    label: "Crash the primary",
    key: "K",
    help: "The primary crashes. Nobody can tell that from the next three.",
  },
  nap: {
    label: "Pause the primary",
    key: "N",
    help: "The primary stands still for four seconds, with a request of c1 on its desk. When it wakes it goes on where it was.",
  },
  "cut-off": {
    label: "Cut off the primary",
    key: "O",
    help: "The primary keeps c1 and the disk, and loses the other servers and c2.",
  },
  "one-cut": {
    label: "Cut one link",
    key: "U",
    help: "One link between the primary and one other server is cut. Any other server hears both.",
  },
  "each-alone": {
    label: "Isolate every server",
    key: "A",
    help: "The servers no longer hear each other; c1 and c2 stay with one standby each. All reach the disk.",
  },
  "disk-away": {
    label: "Primary loses the disk",
    key: "D",
    help: "The primary loses the disk. The others hear it very well.",
  },
};
