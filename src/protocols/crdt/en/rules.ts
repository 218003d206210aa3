/** What each rule is for, and what history knows it by. */
import type { Rule } from "../../../kernel/settings.ts";
import { DEDUPE_OPS, UNIQUE_TAGS } from "../state.ts";

export const rules: readonly Rule[] = [
  {
    id: UNIQUE_TAGS,
    label: "unique tags",
    eli5: "Whatever is put into the set bears a tag that nobody else can draw. Without it, two friends put milk on the list with the same tag, and who crosses out one crosses out both.",
    expert:
      "An add’s tag is a number and the replica’s name. Off: the number alone, so that concurrent adds of an element may draw one tag, and a remove that has seen the one takes the other too.",
    source: "Shapiro et al. 2011, specification 15 (§3.3.5)",
    realWorld:
      "Amazon’s cart kept no tags: merging its versions lost no add, but deleted items could come back (Dynamo 2007, §4.4). Riak’s sets (2.0) note who added an element, and that one’s count; Redis Active-Active keeps its own marks for the same. Two clients of Yrs, a port of Yjs, that share an id corrupt their document beyond repair (its documentation).",
  },
  {
    id: DEDUPE_OPS,
    label: "dedupe operations",
    eli5: "News that comes twice is done once. Without it, who is told twice counts twice.",
    expert:
      "An operation that has taken effect is recognised by its origin and number, and only acknowledged. Off: every copy takes effect; those of a set, a register or a text come to the same, an increment does not.",
    source: "Shapiro et al. 2011: operation-based objects are delivered exactly once",
    realWorld:
      "Cassandra’s counters, from 0.8 (2011), logged increments: replaying the log could count twice. Since 2.1 (2014) the sum is logged, which may be replayed. Automerge knows each change by its hash and drops copies; updates of Yjs are idempotent. A client of Riak that repeats an unanswered increment may still count twice.",
  },
];
