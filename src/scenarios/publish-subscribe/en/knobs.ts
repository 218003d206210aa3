/** What a learner may set. */
import type { Parameter } from "../../../kernel/settings.ts";
import { workloadParameter } from "../../../protocols/workload.ts";

const plain = (...values: string[]) => values.map((value) => ({ value, label: value }));
const seconds = (...values: number[]) => values.map((n) => ({ value: `${n}s`, label: `${n} s` }));

export const parameters: readonly Parameter[] = [
  {
    id: "rebalancing",
    label: "Rebalancing",
    help: "In a rebalance an eager consumer gives up all its partitions, a cooperative one only those that must move.",
    values: [
      { value: "eager", label: "Eager" },
      { value: "cooperative", label: "Cooperative" },
    ],
  },
  {
    id: "session",
    label: "Session timeout",
    help: "How long the broker waits for a heartbeat before it removes a consumer from its group.",
    values: seconds(3, 10, 45),
  },
  {
    id: "setup",
    label: "Setup time",
    help: "How long a consumer needs to load its data for a partition that it has been given.",
    values: seconds(0, 5),
  },
  {
    id: "batch",
    label: "Batch size",
    help: "How many events a consumer fetches at once. After 2 s of waiting it accepts fewer.",
    values: plain("1", "2", "5"),
  },
  {
    ...workloadParameter,
    help: "How often the shop publishes on its own. Normal is about two events per second.",
  },
  {
    id: "consumers",
    label: "Consumers",
    help: "How many consumers the group “mail” has.",
    values: plain("3", "1", "2", "10"),
    atStart: true,
  },
  {
    id: "partitions",
    label: "Partitions",
    help: "Into how many logs the topic is split.",
    values: plain("3", "1", "2", "10"),
    atStart: true,
  },
  {
    id: "others",
    label: "Other subscribers",
    help: "Who else reads the topic: a screen that subscribes without the log, and a second group, “stock”.",
    values: [
      { value: "screen", label: "Screen" },
      { value: "both", label: "Screen and stock" },
      { value: "none", label: "None" },
    ],
    atStart: true,
  },
];
