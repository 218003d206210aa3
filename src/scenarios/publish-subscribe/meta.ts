import type { LessonCard } from "../../sdk/teaching/lesson-meta.ts";

export default {
  id: "publish-subscribe",
  title: "Publish/subscribe",
  chapter: "Communication",
  promise:
    "Publish an event once for many readers, and see how one crashed consumer stops nine healthy ones.",
  prerequisites: ["message-queue"],
  realWorld: ["Apache Kafka", "Redis Pub/Sub", "MQTT", "Amazon Kinesis"],
} satisfies LessonCard;
