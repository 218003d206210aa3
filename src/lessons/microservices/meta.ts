import type { LessonMeta } from "#sdk";

export default {
  id: "microservices",
  title: "Microservices",
  chapter: "Resilience, operations, security",
  summary:
    "The least important service gets slow, and the shop stops selling: how to contain a failure.",
  prerequisites: ["circuit-breaker"],
  realWorld: ["Netflix Hystrix", "Resilience4j", "enterprise service buses (SOA)"],
  difficulty: "intermediate",
} satisfies LessonMeta;
