import type { LessonMeta } from "#sdk";

export default {
  id: "client-server",
  title: "RPC, timeouts, and retries",
  chapter: "Communication",
  summary:
    "Ask, wait, ask again: how programs talk to each other, and how asking twice can bring everything to a halt.",
  prerequisites: [],
  realWorld: ["HTTP", "gRPC", "database drivers", "DNS", "NFS"],
  difficulty: "beginner",
} satisfies LessonMeta;
