import { SECOND } from "../../../sim/time.ts";
import { BROKER, type Challenge } from "./challenge.ts";

export const groupChat: Challenge = {
  id: "group-chat",
  title: "Group chat",
  task: "Deliver every message once and in order",
  story:
    "Friends are chatting in 50 rooms, and workers pass each message on to their phones. A conversation makes no sense if a message goes missing, shows up twice, or arrives before the one that it answers.",
  schedule: [
    "For 30 s, friends send 200 messages per second.",
    "At 10 s, a worker crashes in the middle of its work.",
    "From 20 s to 23 s, another worker freezes.",
  ],
  start: [
    'add friends users rate=200 writes=100% action=append keys=50 skew=0 label="Friends"',
    'add api service label="Chat"',
    'add jobs queue label="Outbox"',
    'add senders worker instances=3 ack=before label="Senders"',
    'add phones external work=5ms label="Phones"',
    "wire friends api",
    "wire api jobs",
    "wire jobs senders",
    "wire senders phones",
  ],
  duration: 30,
  events: [
    { at: 10, type: "crash", victim: { instanceOf: "senders" } },
    { at: 20, type: "pause", victim: { instanceOf: "senders" }, until: 23 },
  ],
  routes: [["api", BROKER, "senders", "phones"]],
  goals: [
    {
      measure: "undelivered",
      label: "Every message is delivered",
      atMost: 0,
      why: "A worker that acknowledges a message before processing it loses the message in a crash. Messages also pile up if too few can be processed at the same time.",
      lesson: "message-queue",
    },
    {
      measure: "double-charges",
      label: "No phone shows a message twice",
      atMost: 0,
      why: "If a worker crashes after sending a message but before acknowledging it, another worker sends it again. Only the receiver can recognize the repeat.",
      lesson: "exactly-once",
    },
    {
      measure: "out-of-order",
      label: "Each room’s messages stay in order",
      atMost: 0,
      why: "Workers that share a queue process a room’s messages at the same time, so a later one can finish first.",
      lesson: "publish-subscribe",
    },
    {
      measure: "delivery-p99",
      label: "99% are delivered within 5 s",
      atMost: 5_000,
      why: "A log delivers one message at a time from each partition, so the number of partitions limits its throughput.",
      lesson: "publish-subscribe",
    },
    {
      measure: "error-rate",
      label: "99% are accepted within 1 s",
      atMost: 0.01,
      within: SECOND,
      why: "A message that is turned away never reaches its room.",
      lesson: "message-queue",
    },
  ],
  budget: 8,
  hints: [
    "A queue gives each message to whichever worker is free. Which component keeps the messages with the same key in order?",
    "Acknowledging after processing loses nothing, but it can repeat a message. A worker’s own memory doesn’t help if the repeat goes to another worker.",
    "One partition handles about 40 messages per second, and the rooms don’t spread evenly.",
    "Replace the queue with a log that has 16 partitions. Make the senders acknowledge after processing, and turn on the idempotency key on their wire to the phones.",
  ],
};
