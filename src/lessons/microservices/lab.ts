import { SECOND, type LabGuide } from "#sdk";

export const lab: LabGuide = {
  about: {
    five: "The shop is a café. For a meal, a waiter goes to the kitchen and then the register. For a balloon, a waiter goes to the balloon stand and waits there.",
    student:
      "A shop calls three [microservices](term:microservices). Orders need stock and then pay, while product pages need recs for recommendations. Each request holds one of the shop’s threads while it waits.",
  },
  mainSetting: { rule: "bulkhead" },
  traffic: { parameter: "orders", unit: "orders/s", values: ["0", "3", "9", "11", "20"] },
  requests: { "*": ["order", "page"] },
  window: 4 * SECOND,
  stuckAfter: 3 * SECOND,
  metrics: [
    { type: "count", events: ["no-thread"], label: "refused (no thread)", bad: true },
    { type: "count", events: ["bulkhead-full"], label: "stopped by bulkhead" },
  ],
  explanations: [
    {
      settings: { bulkhead: "on" },
      down: "service",
      text: {
        five: "Only a few waiters may wait for balloons, so the rest can bring meals. But every meal needs both the kitchen and the register.",
        student:
          "A call to a failed service holds its thread until it times out. The [bulkhead](term:bulkhead) limits how many threads recs can hold, but orders can’t do without stock or pay.",
      },
    },
    {
      down: "service",
      text: {
        five: "Waiters stand and wait at a counter even when nobody’s there. If they’re all stuck waiting, nobody is left to bring meals.",
        student:
          "A call to a failed service holds its thread until it times out. With no bulkhead, even optional calls to recs can fill a limited thread pool, causing a [cascading failure](term:cascading-failure).",
      },
    },
    {
      fault: "network",
      text: {
        five: "A waiter who gets no answer stands there for a long time and can’t help anyone else.",
        student:
          "To the shop, a cut link looks like a crashed service. Each call over that link holds a thread until it times out.",
      },
    },
    {
      settings: { wiring: "bus" },
      text: {
        five: "Every waiter hands their slip to one messenger. If the messenger stops, no slips get through.",
        student:
          "Every call passes through the [service bus](term:service-bus), so the bus is a single point of failure for all three services.",
      },
    },
    {
      text: {
        five: "Each waiter helps one guest at a time. When all the waiters are busy, the next guest is sent away.",
        student:
          "Each request holds a thread until it finishes, so slow calls tie up more threads. When no thread is free, the shop refuses new requests.",
      },
    },
  ],
  suggestions: [
    {
      done: "crash recs",
      text: {
        five: "Click recs to close the balloon stand. Do people still get their meals?",
        student: "Crash recs. Do orders still go through?",
      },
    },
    {
      done: "rule bulkhead off",
      text: {
        five: "Turn off “bulkhead” while the balloon stand is closed. Where do all the waiters end up?",
        student: "Turn off “bulkhead” while recs is down. Why do orders start to fail?",
      },
    },
    {
      done: "crash pay",
      text: {
        five: "Use “Heal all,” turn “bulkhead” back on, and click pay to close the register. Can anyone eat?",
        student:
          "Use “Heal all,” turn “bulkhead” back on, and crash pay. Does the bulkhead help this time?",
      },
    },
  ],
};
