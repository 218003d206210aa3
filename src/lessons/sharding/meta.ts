import type { LessonMeta } from "#sdk";

export default {
  id: "sharding",
  title: "Sharding",
  chapter: "Scaling out",
  summary:
    "Split a table over many machines, move a part while it is in use, and see how one popular key limits them all.",
  prerequisites: ["consistent-hashing"],
  realWorld: ["Spanner", "CockroachDB", "MongoDB", "DynamoDB", "Slicer"],
  difficulty: "intermediate",
} satisfies LessonMeta;
