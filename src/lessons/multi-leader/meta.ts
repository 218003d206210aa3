import type { LessonMeta } from "#sdk";

export default {
  id: "multi-leader",
  title: "Multi-leader replication",
  chapter: "Replication and consistency",
  summary:
    "Two data centers change the same row at the same time, and you decide how to resolve the conflict.",
  prerequisites: ["primary-backup", "vector-clocks"],
  realWorld: ["DynamoDB global tables", "CouchDB", "PouchDB", "OpenLDAP"],
  difficulty: "intermediate",
} satisfies LessonMeta;
