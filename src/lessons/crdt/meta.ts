import type { LessonMeta } from "#sdk";

export default {
  id: "crdt",
  title: "CRDTs",
  chapter: "Replication and consistency",
  summary:
    "Three people change one list, one text, one count, and nobody asks: how does it all come to one?",
  prerequisites: ["cap", "vector-clocks"],
  realWorld: ["Riak", "Redis Active-Active", "Automerge", "Yjs", "Akka Distributed Data"],
  difficulty: "advanced",
} satisfies LessonMeta;
