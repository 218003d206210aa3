import type { LessonMeta } from "#sdk";

export default {
  id: "observability",
  title: "Observability",
  chapter: "Resilience, operations, security",
  summary: "Use metrics, traces, and logs to find the hidden fault in one of five services.",
  prerequisites: ["microservices"],
  realWorld: ["OpenTelemetry", "Dapper", "Jaeger", "Zipkin", "Prometheus"],
  difficulty: "intermediate",
} satisfies LessonMeta;
