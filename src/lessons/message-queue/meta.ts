import type { LessonMeta } from "#sdk";

export default {
  id: "message-queue",
  title: "Message queues",
  chapter: "Communication",
  summary:
    "Hand work over to a queue, let workers die with it in their hands, and see why none of it is lost and some is done twice.",
  prerequisites: ["exactly-once"],
  realWorld: ["Amazon SQS", "RabbitMQ", "Celery", "Sidekiq", "Google Cloud Pub/Sub"],
  difficulty: "beginner",
} satisfies LessonMeta;
