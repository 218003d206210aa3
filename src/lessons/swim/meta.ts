import type { LessonMeta } from "#sdk";

export default {
  id: "swim",
  title: "SWIM membership",
  chapter: "Membership and failure detection",
  summary:
    "Detect crashes with random pings, and give a healthy node the chance to prove that it’s alive.",
  prerequisites: ["failure-detection"],
  realWorld: [
    "HashiCorp Consul",
    "Serf",
    "Nomad",
    "Uber’s Ringpop",
    "Apple’s Swift Cluster Membership",
    "DAOS",
  ],
  difficulty: "intermediate",
} satisfies LessonMeta;
