import type { LessonMeta } from "#sdk";

export default {
  id: "microservices",
  title: "Microservices",
  chapter: "Resilience, operations, security",
  summary:
    "One slow, unimportant service can take down a whole store. Learn how to contain the damage.",
  prerequisites: ["circuit-breaker"],
  realWorld: ["Netflix Hystrix", "Resilience4j", "enterprise service buses (SOA)"],
  difficulty: "intermediate",
} satisfies LessonMeta;
