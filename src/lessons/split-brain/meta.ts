import type { LessonMeta } from "#sdk";

export default {
  id: "split-brain",
  title: "Split brain and fencing",
  chapter: "Replication and consistency",
  summary:
    "Automatic failover can leave you with two primaries unless you require a majority and add fencing.",
  prerequisites: ["primary-backup"],
  realWorld: [
    "Pacemaker (STONITH)",
    "GFS2",
    "Redis Sentinel",
    "MongoDB",
    "Elasticsearch",
    "Chubby",
  ],
  difficulty: "intermediate",
} satisfies LessonMeta;
