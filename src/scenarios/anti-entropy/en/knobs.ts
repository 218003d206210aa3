/** What a learner may set: how often replicas compare, how good their disks are, and the table. */
import type { Parameter } from "../../../kernel/settings.ts";
import { workloadParameter } from "../../../protocols/workload.ts";

export const parameters: readonly Parameter[] = [
  {
    id: "repair",
    label: "Repair interval",
    help: "How often each replica compares its tree with that of a peer.",
    values: [
      { value: "often", label: "Every 2 s" },
      { value: "hourly", label: "Hourly", help: "Fire a replica’s repair timer to start one now." },
    ],
  },
  {
    id: "disks",
    label: "Disks",
    help: "How often a bit flips on a replica’s disk.",
    values: [
      { value: "sound", label: "Healthy", help: "About once in 1,000 hours." },
      { value: "failing", label: "Failing", help: "About every 8 s." },
    ],
  },
  {
    id: "replicas",
    label: "Replicas",
    help: "How many copies of the table there are.",
    values: ["3", "2"].map((value) => ({ value, label: value })),
    atStart: true,
  },
  {
    id: "table",
    label: "Table size",
    help: "16 rows, or nine million of which n2 has missed one in a thousand.",
    values: [
      { value: "small", label: "16 rows" },
      ...["3000", "1000", "100", "30"].map((value) => ({
        value,
        label: `Large, ${value} rows per leaf`,
        costly: true as const,
      })),
    ],
    atStart: true,
  },
  {
    id: "missed",
    label: "Missed rows",
    help: "Where in the large table the rows lie that n2 has missed.",
    values: [
      { value: "scattered", label: "Scattered" },
      { value: "together", label: "Contiguous" },
    ],
    atStart: true,
  },
  workloadParameter,
];
