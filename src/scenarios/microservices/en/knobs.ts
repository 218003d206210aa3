/** What a learner may set: the traffic, the shop, the queues and the wiring. */
import type { Parameter } from "../../../kernel/settings.ts";

const plain = (...values: readonly string[]) => values.map((value) => ({ value, label: value }));

export const parameters: readonly Parameter[] = [
  {
    id: "orders",
    label: "Orders per second",
    help: "Each order calls stock and then pay, which can serve 10 a second.",
    values: plain("3", "0", "9", "11", "20"),
  },
  {
    id: "pages",
    label: "Page views per second",
    help: "Each product page calls recs.",
    values: plain("3", "0"),
  },
  {
    id: "recs",
    label: "Recommendations",
    help: "On average recs needs 0.1 s for a request, or 10 s when it is slow.",
    values: [
      { value: "fast", label: "Fast" },
      { value: "slow", label: "Slow" },
    ],
  },
  {
    id: "threads",
    label: "Threads",
    help: "How many orders and pages the shop can handle at once. Unlimited stands for calls that do not block a thread.",
    values: [
      { value: "8", label: "8" },
      { value: "16", label: "16" },
      { value: "unlimited", label: "Unlimited" },
    ],
  },
  {
    id: "timeout",
    label: "Timeout",
    help: "How long the shop waits for the answer to one call.",
    values: ["10", "5", "1"].map((seconds) => ({ value: `${seconds}s`, label: `${seconds} s` })),
  },
  {
    id: "fallback",
    label: "Fallback",
    help: "Whether a page without recommendations shows bestsellers instead of an error.",
    values: [
      { value: "on", label: "On" },
      { value: "off", label: "Off" },
    ],
  },
  {
    id: "limit",
    label: "Queue limit",
    help: "How many requests may wait at a service that sheds load.",
    values: plain("50", "5", "20", "200"),
  },
  {
    id: "expired",
    label: "Expired requests",
    help: "What a service does with a request that has waited in its queue for longer than the timeout.",
    values: [
      { value: "serve", label: "Serve" },
      { value: "drop", label: "Drop" },
    ],
  },
  {
    id: "wiring",
    label: "Topology",
    help: "Whether the shop calls its services directly or through an enterprise service bus.",
    values: [
      { value: "direct", label: "Direct" },
      { value: "bus", label: "Bus" },
    ],
    atStart: true,
  },
];
