/** What each guarantee is for, and what history knows it by. */
import type { Rule } from "../../../kernel/settings.ts";
import {
  MONOTONIC_READS,
  MONOTONIC_WRITES,
  READ_YOUR_WRITES,
  WRITES_FOLLOW_READS,
} from "../guarantees.ts";

const source = "Terry and others 1994";

export const rules: readonly Rule[] = [
  {
    id: READ_YOUR_WRITES.id,
    label: "read your writes",
    eli5: "Where you look, your own notes hang already. Without it you may look for your note and not find it.",
    expert:
      "A read needs a server that covers the session’s write vector. Off: any server answers, also one that lacks the session’s own writes.",
    source,
    realWorld:
      "MediaWiki keeps it: after an edit it remembers in the session how far the primary was, and reads only from a replica that has caught up (ChronologyProtector). Rails sends a session’s reads to the primary for two seconds after a write, which helps only while replicas are no further behind.",
  },
  {
    id: MONOTONIC_READS.id,
    label: "monotonic reads",
    eli5: "What you have seen once you see everywhere. Without it a note may be gone at the next café.",
    expert:
      "A read needs a server that covers the session’s read vector. Off: a later read may return an older value.",
    source,
    realWorld:
      "ZooKeeper keeps it: a server refuses a client that has seen a later transaction than the server has, and logs that the “client must try another server”.",
  },
  {
    id: WRITES_FOLLOW_READS.id,
    label: "writes follow reads",
    eli5: "Your answer hangs only where the question hangs, too. Without it others read an answer to nothing.",
    expert:
      "A write needs a server that covers the session’s read vector. Off: others may see the write without what its writer had read before.",
    source,
    realWorld:
      "MongoDB’s sessions keep all four guarantees only with the read concern and the write concern “majority” (its documentation).",
  },
  {
    id: MONOTONIC_WRITES.id,
    label: "monotonic writes",
    eli5: "Your second note comes after your first one, on every board. Without it the first one may win.",
    expert:
      "A write needs a server that covers the session’s write vector. Off: it may get a lower number than the session’s earlier write, and lose to it.",
    source,
    realWorld:
      "Azure Cosmos DB keeps it within a session, and sessions are its default. Web servers behind a load balancer must hand the session token on themselves (its documentation).",
  },
];
