/** What a learner may set: where reads go, the length of the chain, and the load. */
import type { Parameter } from "../../../kernel/settings.ts";
import { workloadParameter } from "../../../protocols/workload.ts";

const plain = (...values: string[]) => values.map((value) => ({ value, label: value }));

export const parameters: readonly Parameter[] = [
  {
    id: "reads",
    label: "Reads",
    help: "Which servers answer reads.",
    values: [
      { value: "tail", label: "Tail only" },
      {
        value: "apportioned",
        label: "Any server (CRAQ)",
        help: "Any server answers. While a write of the key is under way, it asks the tail first.",
      },
    ],
  },
  {
    id: "replicas",
    label: "Replicas",
    help: "How long the chain is.",
    values: [...plain("3", "5"), { value: "10", label: "10", costly: true }],
    atStart: true,
  },
  {
    id: "load",
    label: "Read load",
    help: "Whether a web server sends 12,000 reads a second. One server can answer 1,000.",
    values: [
      { value: "off", label: "Off" },
      { value: "on", label: "On", costly: true },
    ],
    atStart: true,
  },
  workloadParameter,
];
