import type { LessonMeta } from "#sdk";

export default {
  id: "sharding",
  title: "Sharding",
  chapter: "Scaling out",
  summary: "Split a table across machines, move a shard while it’s in use, and run into a hot key.",
  prerequisites: ["consistent-hashing"],
  realWorld: ["Spanner", "CockroachDB", "MongoDB", "DynamoDB", "Slicer"],
  difficulty: "intermediate",
} satisfies LessonMeta;
