/** What each rule is for, and what history knows it by. */
import type { Rule } from "../../../kernel/settings.ts";
import {
  ACK_AFTER_WORK,
  BACKPRESSURE,
  DEAD_LETTER,
} from "../../../protocols/message-queue/state.ts";

export const rules: readonly Rule[] = [
  {
    id: ACK_AFTER_WORK,
    label: "ack after work",
    eli5: "A cook rings the bell when the pizza is baked, and only then Rosa takes the slip down. If she takes it down as she hands it over, and the cook falls asleep, the order has vanished.",
    expert:
      "A worker acknowledges a job when it has been done. Off: the broker deletes a job as it hands it out; a crash of the worker, a failure or a lost message loses it.",
    source: "AMQP 0-9-1, basic.ack and no-ack; RabbitMQ, acknowledgement modes",
    realWorld:
      "Sidekiq’s basic fetch takes a job off Redis with BRPOP: if the process crashes while it works, the job is lost for ever (its wiki, 2018); super_fetch of Sidekiq Pro keeps it there. Celery acknowledges early unless task_acks_late is set.",
  },
  {
    id: DEAD_LETTER,
    label: "dead letter",
    eli5: "A slip that has been tried three times goes into the chef’s box. Without the box, a slip that nobody can read comes round for ever and keeps the cooks busy.",
    expert:
      "A message that has been received maxReceiveCount times and not acknowledged is moved to a dead-letter queue. Off: it is redelivered without end, ahead of younger ones, and holds a worker each time.",
    source: "Amazon SQS, redrive policy; RabbitMQ, quorum queues: delivery limit",
    realWorld:
      "RabbitMQ’s quorum queues have a default limit of 20 deliveries since 4.0 (2024); before, one had to set it. Lambda by default hands a whole batch of SQS messages out again when one of them fails, so that good ones are counted down with the bad one.",
  },
  {
    id: BACKPRESSURE,
    label: "backpressure",
    eli5: "When all clips are full, Rosa says “not now”, and the waiter waits. Without it she squeezes on whatever comes, until the rail falls off the wall.",
    expert:
      "At its bound the broker refuses with basic.nack, and the producer keeps the job and backs off. Off: it accepts everything, its memory grows with the difference of the two rates, and it falls over, again and again.",
    source: "RabbitMQ, queue length limit: reject-publish; memory alarms",
    realWorld:
      "RabbitMQ blocks connections that publish when memory passes a watermark, in order not to be killed by the system. A RabbitMQ queue with a length limit and no overflow setting drops its oldest messages instead of refusing the newest.",
  },
];
