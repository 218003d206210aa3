import type { LessonMeta } from "#sdk";

export default {
  id: "crdt",
  title: "CRDTs",
  chapter: "Replication and consistency",
  summary:
    "Three replicas edit sets, counters, and text without coordinating, and they still converge.",
  prerequisites: ["cap", "vector-clocks"],
  realWorld: ["Riak", "Redis Active-Active", "Automerge", "Yjs", "Akka Distributed Data"],
  difficulty: "advanced",
} satisfies LessonMeta;
