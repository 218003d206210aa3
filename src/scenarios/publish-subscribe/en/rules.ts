/** The two rules about commits, and what history knows them by. */
import type { Rule } from "../../../kernel/settings.ts";
import { FENCE } from "../broker.ts";
import { COMMIT_AFTER } from "../consumer.ts";
import { GROUPS } from "./notes.ts";

export const rules: readonly Rule[] = [
  {
    id: COMMIT_AFTER,
    label: "commit after processing",
    eli5: "Read the page first, then move the bookmark. Without it a page stays unread if you have to leave.",
    expert:
      "A consumer commits an offset only after it has processed all events before it. Off: it commits first, and a crash skips events.",
    source: GROUPS,
    realWorld:
      "Kafka’s documentation warns that automatic commits give at-least-once delivery only if all records of one poll are processed before the next poll.",
  },
  {
    id: FENCE,
    label: "fence old members",
    eli5: "Only the child whose turn it is may move the bookmark. Without it a child who has slept moves it back.",
    expert:
      "The broker accepts a commit only under the partition’s current assignment. Off: a late commit overwrites a newer one.",
    source: GROUPS,
    realWorld:
      "Kafka’s Java consumer throws a CommitFailedException when the group has already rebalanced and given the partitions to another member.",
  },
];
