import type { LessonMeta } from "#sdk";

export default {
  id: "peer-to-peer",
  title: "Peer-to-peer",
  chapter: "Scaling out",
  summary:
    "Everybody wants the same file. A server gets slower with each of them, a swarm hardly does.",
  prerequisites: ["client-server"],
  realWorld: ["BitTorrent"],
  difficulty: "intermediate",
} satisfies LessonMeta;
