/** What a learner may set, and what that does. */
import type { Parameter } from "../../../kernel/settings.ts";
import { workloadParameter } from "../../../protocols/workload.ts";

const plain = (...values: readonly string[]) => values.map((value) => ({ value, label: value }));

export const parameters: readonly Parameter[] = [
  {
    id: "failures",
    label: "Step failure rate",
    help: "How often a service refuses a booking, each by its own chance.",
    values: ["10", "1", "0"].map((value) => ({ value, label: `${value}%` })),
  },
  {
    id: "sold-out",
    label: "Sold out",
    help: "A service that refuses every booking.",
    values: [{ value: "nobody", label: "None" }, ...plain("flight", "hotel", "car")],
  },
  {
    id: "steps",
    label: "Steps",
    help: "How many services a trip needs.",
    atStart: true,
    values: plain("3", "5"),
  },
  {
    id: "seats",
    label: "Seats on the flight",
    help: "With one seat, a trip that holds it keeps all others out.",
    atStart: true,
    values: [
      { value: "plenty", label: "Plenty" },
      { value: "1", label: "1" },
    ],
  },
  workloadParameter,
];
