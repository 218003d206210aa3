import type { LessonMeta } from "#sdk";

export default {
  id: "api-gateway",
  title: "API gateway",
  chapter: "Resilience, operations, security",
  summary: "One entrance for all services: who gets in, and what “100 a minute” really allows.",
  prerequisites: ["microservices"],
  realWorld: ["Amazon API Gateway", "Envoy", "Kong", "nginx"],
  difficulty: "intermediate",
} satisfies LessonMeta;
