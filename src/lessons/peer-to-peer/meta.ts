import type { LessonMeta } from "#sdk";

export default {
  id: "peer-to-peer",
  title: "Peer-to-peer",
  chapter: "Scaling out",
  summary: "See why a swarm of peers can share a file faster than one server can.",
  prerequisites: ["client-server"],
  realWorld: ["BitTorrent"],
  difficulty: "intermediate",
} satisfies LessonMeta;
