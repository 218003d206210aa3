/** What each rule is for, and what history knows it by. */
import type { Rule } from "../../../kernel/settings.ts";
import { LONGEST_LOG, WAIT_FOR_BACKUP } from "../../../protocols/primary-backup/state.ts";

export const rules: readonly Rule[] = [
  {
    id: WAIT_FOR_BACKUP,
    label: "wait for backup",
    eli5: "Say “done” when a copyist has the line, too. Who says it before and then falls ill takes the line along.",
    expert:
      "The primary acknowledges a write when as many backups have it on disk as the knob says. Off: it acknowledges at once and ships later, whatever the knob says; what has not been shipped when it crashes is lost.",
    source: "Alsberg & Day 1976; Polyzois 1992 (1-safe, 2-safe)",
    realWorld:
      "GitHub, 21 October 2018: 43 seconds without a link, and replicas at the other coast were promoted that lacked the last seconds of writes; putting the two together took 24 hours and 11 minutes. MySQL’s semi-synchronous source stops waiting after 10 seconds unless told otherwise (rpl_semi_sync_source_timeout).",
  },
  {
    id: LONGEST_LOG,
    label: "longest log",
    eli5: "Before somebody gets the pen, compare the books: who has most writes on. Who gives it to the quickest loses lines that another has.",
    expert:
      "Of the servers that have promised the new epoch the operator promotes the one that has followed the newest epoch, and of these the longest log. Off: the first that answers. Semi-synchronous replication promises that some backup has the write, not which.",
    source: "Oki & Liskov 1988, view change",
    realWorld:
      "Viewstamped Replication takes the log of the latest view, and there the longest (Liskov & Cowling 2012 §4.2). Redis Sentinel prefers a replica by its configured priority and looks at the replication offset only among equals.",
  },
];
