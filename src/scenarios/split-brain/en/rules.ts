/** What each rule is for, and what history knows it by. */
import type { Rule } from "../../../kernel/settings.ts";
import { FENCING } from "../../../protocols/fenced-failover/disk.ts";
import { MAJORITY } from "../../../protocols/fenced-failover/state.ts";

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
