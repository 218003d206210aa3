import type { LessonMeta } from "#sdk";

export default {
  id: "api-gateway",
  title: "API gateway",
  chapter: "Resilience, operations, security",
  summary: "Route requests, check API keys, compare three rate limiters, and run a canary release.",
  prerequisites: ["microservices"],
  realWorld: ["Amazon API Gateway", "Envoy", "Kong", "nginx"],
  difficulty: "intermediate",
} satisfies LessonMeta;
