import type { LessonMeta } from "#sdk";

export default {
  id: "load-balancing",
  title: "Load balancing",
  chapter: "Scaling out",
  summary:
    "Compare five ways to pick a server for each request, and see what happens when one server is slow or down.",
  prerequisites: [],
  realWorld: ["nginx", "HAProxy", "Envoy", "AWS Elastic Load Balancing", "Kubernetes Services"],
  difficulty: "beginner",
} satisfies LessonMeta;
