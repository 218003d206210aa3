/** What a learner may set, and what that does. */
import type { Parameter } from "../../../kernel/settings.ts";

export const parameters: readonly Parameter[] = [
  {
    id: "replicas",
    label: "Replicas",
    help: "3f + 1 replicas tolerate f faulty ones.",
    atStart: true,
    values: [
      { value: "4", label: "4 (f = 1)" },
      { value: "7", label: "7 (f = 2)", costly: true },
    ],
  },
  {
    id: "clients",
    label: "Clients",
    help: "Each has one request under way at a time.",
    atStart: true,
    values: [
      { value: "2", label: "2" },
      { value: "10", label: "10", costly: true },
    ],
  },
  {
    id: "workload",
    label: "Automatic requests",
    help: "Whether the clients think of requests by themselves.",
    values: [
      { value: "on", label: "Normal" },
      { value: "off", label: "Off" },
      {
        value: "busy",
        label: "Heavy",
        help: "Each client asks again as soon as it is answered.",
        costly: true,
      },
    ],
  },
  {
    id: "stall",
    label: "Stall time at r0",
    help: "How long r0 holds each request back while it is the primary. The timeout is 1,000 ms.",
    values: [0, 500, 800, 960, 996].map((ms) => ({ value: String(ms), label: `${ms} ms` })),
  },
];
