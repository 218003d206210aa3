import type { LessonMeta } from "#sdk";

export default {
  id: "multi-leader",
  title: "Multi-leader replication",
  chapter: "Replication and consistency",
  summary:
    "Every data centre accepts writes. Let two of them change the same row, and decide what survives.",
  prerequisites: ["primary-backup", "vector-clocks"],
  realWorld: ["DynamoDB global tables", "CouchDB", "PouchDB", "OpenLDAP"],
  difficulty: "intermediate",
} satisfies LessonMeta;
