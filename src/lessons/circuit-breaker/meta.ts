import type { LessonMeta } from "#sdk";

export default {
  id: "circuit-breaker",
  title: "Circuit breaker",
  chapter: "Resilience, operations, security",
  summary:
    "Retries turn a brief slowdown into a lasting outage, and a circuit breaker prevents it.",
  prerequisites: ["load-balancing"],
  realWorld: ["Netflix Hystrix", "Resilience4j", "Envoy", "gRPC", "AWS SDKs"],
  difficulty: "beginner",
} satisfies LessonMeta;
