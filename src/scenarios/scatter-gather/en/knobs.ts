/** What a learner may set. Every hedge delay is shorter than every deadline. */
import type { Parameter } from "../../../kernel/settings.ts";
import { workloadParameter } from "../../../protocols/workload.ts";

const values = (...labels: readonly string[]) =>
  labels.map((label) => ({ value: label.replace(" ", ""), label }));

export const parameters: readonly Parameter[] = [
  {
    id: "servers",
    label: "Leaf servers",
    help: "Each leaf has one shard, and a copy of the shard before it.",
    values: [...values("4"), { value: "100", label: "100", costly: true }],
    atStart: true,
  },
  {
    id: "fan-out",
    label: "Fan-out",
    help: "How many shards a search needs, at most as many as there are leaves.",
    values: [{ value: "all", label: "All" }, ...values("1", "10", "30", "50")],
  },
  {
    id: "slow",
    label: "Slow responses",
    help: "How many of a leaf’s answers take a second longer.",
    values: values("1%", "0%", "10%"),
  },
  {
    id: "hedge-after",
    label: "Hedge delay",
    help: "When the root asks the second replica. A normal answer takes 160 to 240 ms.",
    values: values("250 ms", "50 ms", "500 ms"),
  },
  {
    id: "deadline-after",
    label: "Deadline",
    help: "When the root stops waiting and replies with what it has.",
    values: values("2 s", "600 ms"),
  },
  workloadParameter,
];
