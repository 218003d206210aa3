/** What a learner may set, and how to name the culprit. */
import type { Parameter } from "../../../kernel/settings.ts";
import { workloadParameter } from "../../../protocols/workload.ts";
import { SERVICES } from "../shop.ts";

export const parameters: readonly Parameter[] = [
  {
    id: "culprit",
    label: "Culprit",
    help: "Name the faulty service. It is rolled back to its old version, and you are told whether you are right. Open “More tools” to see the evidence in the Dashboard.",
    values: [
      { value: "unknown", label: "Unknown" },
      ...SERVICES.map((value) => ({ value, label: value })),
    ],
    answer: true,
  },
  {
    id: "sampling",
    label: "Sampling rate",
    help: "The share of spans that is kept. Metrics and logs are not sampled.",
    values: [100, 50, 1].map((share) => ({ value: `${share}%`, label: `${share}%` })),
  },
  {
    id: "fault",
    label: "Bug",
    help: "Whether one service has a bug, which shows from 5 s on. The seed decides which service and which bug.",
    values: [
      { value: "hidden", label: "Hidden" },
      { value: "none", label: "None" },
    ],
    atStart: true,
  },
  workloadParameter,
];
