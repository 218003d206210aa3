/** What each rule is for, and what history knows it by. */
import type { Rule } from "../../../kernel/settings.ts";
import { HINTED_HANDOFF, READ_REPAIR, STRICT_QUORUM } from "../../../protocols/dynamo/state.ts";

export const rules: readonly Rule[] = [
  {
    id: READ_REPAIR,
    label: "read repair",
    eli5: "A friend who showed somebody an old page is given the new one. Without it the old page stays in the notebook until somebody brings the slip.",
    expert:
      "A coordinator sends the version that a read returns to every node of the key’s home that answered it with an older one, also to those who answer late. Off: a stale replica stays stale although a read has seen that it is.",
    source: "DeCandia 2007 §5",
    realWorld:
      "Cassandra waits for this repair before it answers, so that two quorum reads in a row do not go back; since 4.0 a table may turn it off (CASSANDRA-14635). Here, as in Dynamo, the client is answered first.",
  },
  {
    id: HINTED_HANDOFF,
    label: "hinted handoff",
    eli5: "What a friend has missed is kept in a pocket and brought over later. Without it the slip stays in the pocket for ever.",
    expert:
      "A version that a node of the key’s home has not acknowledged is kept for it on disk and sent to it every 1.5 s until it is. Off: hints stay where they are, and replicas that nobody reads from do not converge.",
    source: "DeCandia 2007 §4.6",
    realWorld:
      "Cassandra’s documentation calls its hints best effort and no substitute for repair: for a node that is away longer than three hours, by default, no more are written.",
  },
  {
    id: STRICT_QUORUM,
    label: "strict quorum",
    eli5: "Only the friends to whom a thing belongs count. Without it the neighbours count, too: more slips are kept, and the friends may not know of them.",
    expert:
      "Only the first N of the preference list count towards R and W. Off, the quorum is sloppy: others stand in for those that are silent, so operations succeed on both sides of a partition, and R + W > N no longer makes a read and a write share a node.",
    source: "Gifford 1979; DeCandia 2007 §4.6",
    realWorld:
      "Dynamo (2007) is sloppy on purpose: a cart that takes no item is worse than a stale one. In Riak a request may ask for strictness, by counting primary nodes alone (PR and PW); Cassandra counts the key’s own replicas and refuses without enough of them.",
  },
];
