import type { LessonMeta } from "#sdk";

export default {
  id: "caching",
  title: "Caching",
  chapter: "Scaling out",
  summary: "A cache makes reads fast. What happens when its copy is stale, or suddenly gone?",
  prerequisites: [],
  realWorld: ["memcached", "Redis", "nginx", "Varnish", "Caffeine"],
  difficulty: "beginner",
} satisfies LessonMeta;
