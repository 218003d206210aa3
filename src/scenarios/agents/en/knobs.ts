/** What a learner may set, and what that does. */
import type { Parameter } from "../../../kernel/settings.ts";
import { workloadParameter } from "../../../protocols/workload.ts";

const values = (...all: readonly string[]) => all.map((value) => ({ value, label: value }));

export const parameters: readonly Parameter[] = [
  {
    id: "steps",
    label: "Steps per task (n)",
    help: "How many steps each new task has. One wrong step spoils the result.",
    values: values("20", "5", "50"),
  },
  {
    id: "accuracy",
    label: "Step accuracy (p)",
    help: "How often one try of one step is right. It counts from the next task on.",
    values: values("95%", "99%", "100%"),
  },
  {
    id: "check",
    label: "Mistakes caught",
    help: "The share of mistakes that a check finds. Such a step is tried once more. It counts from the next task on.",
    values: [
      { value: "off", label: "Off" },
      { value: "50%", label: "50%" },
      { value: "100%", label: "100%" },
    ],
  },
  {
    id: "question",
    label: "Follow-up question",
    help: "Whether an agent needs more input half-way through a task.",
    values: [
      { value: "off", label: "Off" },
      { value: "on", label: "On" },
    ],
  },
  { ...workloadParameter, help: "How often the manager starts jobs on its own." },
];
