import type { LessonMeta } from "#sdk";

export default {
  id: "swim",
  title: "SWIM membership",
  chapter: "Membership and failure detection",
  summary:
    "Nobody watches everybody, and yet all learn who has failed. What if somebody was only away for a moment?",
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
