import type { LessonMeta } from "#sdk";

export default {
  id: "caching",
  title: "Caching",
  chapter: "Scaling out",
  summary: "A fast copy in front of a slow database: when is it old, and what if it is gone?",
  prerequisites: [],
  realWorld: ["memcached", "Redis", "nginx", "Varnish", "Caffeine"],
  difficulty: "beginner",
} satisfies LessonMeta;
