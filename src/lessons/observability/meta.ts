import type { LessonMeta } from "#sdk";

export default {
  id: "observability",
  title: "Observability",
  chapter: "Resilience, operations, security",
  summary: "One of five services has a hidden fault. Find it from metrics, traces and logs.",
  prerequisites: ["microservices"],
  realWorld: ["OpenTelemetry", "Dapper", "Jaeger", "Zipkin", "Prometheus"],
  difficulty: "intermediate",
} satisfies LessonMeta;
