/** What each rule is for, and what history knows it by. */
import type { Rule } from "../../../kernel/settings.ts";
import {
  HANDOFF,
  KEEP_UNTIL_RECEIVED,
  SAME_VIEW,
} from "../../../protocols/consistent-hashing/node-state.ts";

export const rules: readonly Rule[] = [
  {
    id: HANDOFF,
    label: "handoff",
    eli5: "A house that is to get a book says “still on its way” until the book is there. Without it, the house looks at its empty shelf and says “no such book”.",
    expert:
      "A new owner answers for a key only after it has received it; until then it answers “moving”, and the client tries again. Off: it answers from what it has, so a stored key is missed, or a write lands on an empty place.",
    source: "DeCandia et al. 2007 §4.9; Redis Cluster specification, live reconfiguration",
    realWorld:
      "A Redis Cluster node that imports a slot serves it only to clients that say ASKING, whom the old node has sent. libketama (Last.fm, 2007) moves nothing: what a new memcached server lacks is a miss, for the database to answer.",
  },
  {
    id: SAME_VIEW,
    label: "same view",
    eli5: "Each question tells the number of its list of houses. A house with a newer list does not answer, it hands over the new list. Without it, someone with an old list asks at the wrong house, and nobody notices.",
    expert:
      "Each request carries the epoch of the client’s view; a node with a newer one answers “moved” with its view instead of serving. Off: a node that has given a key away answers for it.",
    source: "Karger et al. 1997, views; Redis Cluster specification, MOVED",
    realWorld:
      "Redis Cluster answers MOVED, and clients update their map. A memcached server knows no view: its wiki warns that clients whose lists of servers differ, in entries or order, map keys differently.",
  },
  {
    id: KEEP_UNTIL_RECEIVED,
    label: "keep until received",
    eli5: "The old house sends a copy, and throws its own book away only when the new house has said “it is on my shelf”. Without it, a carrier who gets lost takes the only book along.",
    expert:
      "The old owner deletes its copies when the new one has acknowledged that they are on disk, and sends again until then. Off: it deletes when it sends; a lost message or a crash of the receiver loses the keys.",
    source: "Saltzer, Reed & Clark 1984; Redis documentation, MIGRATE",
    realWorld:
      "Redis MIGRATE deletes a key at its source only after the target has answered OK; after a timeout the key may be at both, but never at neither.",
  },
];
