/** What a learner may set, and what that does. */
import type { Parameter } from "../../../kernel/settings.ts";
import { workloadParameter } from "../../../protocols/workload.ts";

export const parameters: readonly Parameter[] = [
  {
    id: "policy",
    label: "Write policy",
    help: "What a web server does to change a value.",
    values: [
      {
        value: "cache-aside",
        label: "Cache-aside",
        help: "It writes to the database and deletes the copy.",
      },
      {
        value: "write-through",
        label: "Write-through",
        help: "It writes to the cache, which writes to the database before it confirms.",
      },
      {
        value: "write-back",
        label: "Write-back",
        help: "The cache confirms at once and writes to the database later.",
      },
    ],
    atStart: true,
  },
  {
    id: "ttl",
    label: "Time to live",
    help: "How long a copy may stay in the cache.",
    values: ["10", "5", "1"].map((value) => ({ value, label: `${value} s` })),
    atStart: true,
  },
  {
    id: "servers",
    label: "Web servers",
    help: "Three read about 10 times a second in all, a hundred about 1,000 times.",
    values: ["3", "100"].map((value) => ({ value, label: value })),
    atStart: true,
  },
  workloadParameter,
  {
    id: "writes",
    label: "Write ratio",
    help: "How many of the requests that web servers think of are writes.",
    values: ["10", "1", "0"].map((value) => ({ value, label: `${value}%` })),
  },
];
