import type { LessonMeta } from "#sdk";

export default {
  id: "load-balancing",
  title: "Load balancing",
  chapter: "Scaling out",
  summary:
    "Many servers, one queue each: which one gets the next request, and what if one is slow or dead?",
  prerequisites: [],
  realWorld: ["nginx", "HAProxy", "Envoy", "AWS Elastic Load Balancing", "Kubernetes Services"],
  difficulty: "beginner",
} satisfies LessonMeta;
