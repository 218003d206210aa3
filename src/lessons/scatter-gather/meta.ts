import type { LessonMeta } from "#sdk";

export default {
  id: "scatter-gather",
  title: "Scatter-gather and tail latency",
  chapter: "Scaling out",
  summary:
    "Ask a hundred servers at once and you wait for the slowest. See what that costs, and what helps.",
  prerequisites: ["client-server", "load-balancing"],
  realWorld: ["web search", "Elasticsearch", "Bigtable", "gRPC hedging"],
  difficulty: "intermediate",
} satisfies LessonMeta;
