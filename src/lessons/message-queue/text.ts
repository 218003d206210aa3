/** The text that this lesson shows to learners. */
import { integerRange, type Parameter, type Rule } from "#sdk";
import { ACK_AFTER_WORK, BACKPRESSURE, DEAD_LETTER } from "../../protocols/message-queue/state.ts";

// What each rule is for, and what history knows it by.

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

// What a learner may set, and what that does.

export const parameters: readonly Parameter[] = [
  {
    id: "visibility",
    label: "Visibility timeout",
    help: "How long a job that was handed out is kept from others. It counts from the next receive on.",
    values: [
      {
        value: "3s",
        label: "3 s",
        help: "Longer than a job and its two messages take, and than a worker tries at most.",
      },
      {
        value: "1s",
        label: "1 s",
        help: "About as long as a job and its two messages take: some acknowledgements come too late.",
      },
      {
        value: "6s",
        label: "6 s",
        help: "Room for a batch of four. What a dead worker held waits twice as long.",
      },
    ],
    range: { min: "100ms", max: "60s" },
  },
  {
    id: "batch",
    label: "Batch size",
    help: "How many jobs a worker takes at once. It does them one after the other; their timeout began when it got them.",
    values: [
      { value: "1", label: "1 job" },
      { value: "2", label: "Up to 2 jobs" },
      { value: "4", label: "Up to 4 jobs" },
    ],
    range: integerRange(1, 10),
  },
  {
    id: "capacity",
    label: "Queue capacity",
    help: "How many jobs the queue may hold, ready and in flight. The broker’s memory holds 14.",
    values: [
      { value: "8", label: "8 jobs" },
      { value: "4", label: "4 jobs" },
      { value: "12", label: "12 jobs" },
    ],
    range: integerRange(1, 14),
  },
  {
    id: "poison",
    label: "Poison messages",
    help: "The fraction of new jobs that no worker can do.",
    values: [
      { value: "0", label: "None" },
      { value: "0.1", label: "10%" },
      { value: "0.33", label: "33%" },
    ],
    range: { min: "0", max: "1" },
  },
  {
    id: "workload",
    label: "Automatic requests",
    help: "How often producers think of a job by themselves: about 1.3 a second together, as often as the broker lets them, or never.",
    values: [
      { value: "on", label: "Normal" },
      { value: "rush", label: "Heavy", help: "More than three workers can do." },
      { value: "off", label: "Off" },
    ],
  },
  {
    id: "workers",
    label: "Workers",
    help: "How many workers take jobs from the queue.",
    values: ["3", "1", "6"].map((value) => ({ value, label: value })),
    atStart: true,
    range: integerRange(1, 9),
  },
];

/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  "crash-worker": {
    label: "Crash a worker",
    key: "K",
    help: "A worker crashes with a job in its hands, and comes back some seconds later.",
  },
  "lose-ack": {
    label: "Lost acknowledgment",
    key: "L",
    help: "A worker does its job, and its acknowledgement does not reach the broker.",
  },
  "long-pause": {
    label: "Pause a worker",
    key: "W",
    help: "A worker stands still for five seconds, longer than the visibility timeout as the lesson opens, and goes on where it was.",
  },
  poison: {
    label: "Poison message",
    key: "O",
    help: "Producer p1 hands over a job that nobody can do.",
  },
  rush: {
    label: "Traffic spike",
    key: "R",
    help: "Producers think ten times as fast, which is more than three workers can do; once more, and it is calm again.",
  },
};
