/** What each rule is for, and what history knows it by. */
import type { Rule } from "../../../kernel/settings.ts";
import { ANTI_ENTROPY, STABLE_STORAGE } from "../../../protocols/epidemic/state.ts";

export const rules: readonly Rule[] = [
  {
    id: ANTI_ENTROPY,
    label: "anti-entropy",
    eli5: "Every night each neighbour compares diaries with one other, and the one that has missed the news copies it. Without it, whom the rumour has missed never hears.",
    expert:
      "Every 20 rounds each site resolves its differences with one site drawn at random (push–pull); what was missing is a hot rumour again. Off: a rumour that has died out leaves its residue for ever.",
    source: "Demers et al. 1987 §1.3, §1.5",
    realWorld:
      "The designers of Grapevine (1982) proposed it, as people could not mend by hand what direct mail had lost, and did not build it; Xerox’s Clearinghouse did. Cassandra’s repair is anti-entropy started by its operators: DataStax’s manuals ask for it routinely, and a replica that misses a deletion for longer than gc_grace_seconds (10 days by default) brings the deleted row back. Serf and Consul exchange full states every 30 s (memberlist’s PushPullInterval on a LAN).",
  },
  {
    id: STABLE_STORAGE,
    label: "stable storage",
    eli5: "A neighbour who hears news writes it into a diary first. Without it, news that only one neighbour knew is gone when that neighbour faints.",
    expert:
      "A site writes an update to disk before it does anything else with it. Off: updates are in memory only, and one that only crashed sites knew is lost.",
    source: "as a database does; Demers et al. 1987 §1.2 keep queues of mail in stable storage",
    realWorld:
      "Redis Cluster writes each node’s view of the cluster to nodes.conf, with fsync, whenever a restart without it would be wrong (documentation of CLUSTER SAVECONFIG).",
  },
];
