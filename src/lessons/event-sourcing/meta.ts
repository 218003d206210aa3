import type { LessonMeta } from "#sdk";

export default {
  id: "event-sourcing",
  title: "Event sourcing",
  chapter: "Communication",
  summary:
    "Store what happened, and compute the rest. How an outbox keeps database and queue in step, and how long catching up takes.",
  prerequisites: ["publish-subscribe"],
  realWorld: ["KurrentDB (EventStoreDB)", "Debezium"],
  difficulty: "intermediate",
} satisfies LessonMeta;
