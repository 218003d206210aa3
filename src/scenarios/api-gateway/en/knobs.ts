/** What a learner may set: the rate limit, the traffic and the release. */
import type { Parameter } from "../../../kernel/settings.ts";
import { workloadParameter } from "../../../protocols/workload.ts";

export const parameters: readonly Parameter[] = [
  {
    id: "limiter",
    label: "Rate limiter",
    help: "How a gateway counts requests. A change resets the counters.",
    values: [
      {
        value: "bucket",
        label: "Token bucket",
        help: "Holds one minute’s tokens and refills steadily.",
      },
      { value: "window", label: "Fixed window", help: "Counts by the clock’s minutes." },
      { value: "log", label: "Sliding log", help: "Counts the last 60 s." },
    ],
  },
  {
    id: "limit",
    label: "Rate limit",
    help: "Requests a minute for each API key, at each gateway. A change resets the counters.",
    values: ["20", "3", "100"].map((value) => ({ value, label: `${value} per minute` })),
  },
  {
    id: "bot",
    label: "Bot traffic",
    help: "How many requests the bot sends. A service can answer 100 a second.",
    values: [
      { value: "2", label: "2 per second" },
      { value: "0", label: "Off" },
      { value: "250", label: "250 per second", costly: true },
    ],
  },
  {
    id: "canary",
    label: "Canary traffic",
    help: "The share of requests for /films that goes to the new version, films2.",
    values: [0, 10, 50, 100].map((share) => ({ value: `${share}%`, label: `${share}%` })),
  },
  {
    id: "release",
    label: "New version",
    help: "With its bug, films2 needs 10 s for a request on average, instead of 10 ms.",
    values: [
      { value: "buggy", label: "Buggy" },
      { value: "healthy", label: "Healthy" },
    ],
  },
  {
    id: "gateways",
    label: "Gateways",
    help: "How many gateways there are. Each has its own counters.",
    atStart: true,
    values: ["1", "2"].map((value) => ({ value, label: value })),
  },
  { ...workloadParameter, help: "How often Alice and Eve send requests on their own." },
];
