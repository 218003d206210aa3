import type { LessonMeta } from "#sdk";

export default {
  id: "scatter-gather",
  title: "Scatter-gather and tail latency",
  chapter: "Scaling out",
  summary:
    "A query waits for the slowest of 100 servers unless you hedge requests or set a deadline.",
  prerequisites: ["client-server", "load-balancing"],
  realWorld: ["web search", "Elasticsearch", "Bigtable", "gRPC hedging"],
  difficulty: "intermediate",
} satisfies LessonMeta;
