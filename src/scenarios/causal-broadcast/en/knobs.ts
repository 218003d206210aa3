/** What a learner may set, and what that does. */
import type { Parameter } from "../../../kernel/settings.ts";
import { workloadParameter } from "../../../protocols/workload.ts";

export const parameters: readonly Parameter[] = [
  {
    id: "members",
    label: "Members",
    help: "How many are in the group. Each stamp has that many numbers.",
    atStart: true,
    values: [
      { value: "3", label: "3" },
      { value: "5", label: "5" },
      { value: "10", label: "10", costly: true },
    ],
  },
  {
    id: "answers",
    label: "Who answers",
    help: "Who answers a question.",
    values: [
      { value: "anybody", label: "Anyone", help: "Each reader that has not seen an answer yet." },
      { value: "friend", label: "One friend", help: "Only the next member after the asker." },
      { value: "nobody", label: "No one" },
    ],
  },
  {
    id: "thinking",
    label: "Think time",
    help: "How long it takes from reading a question to answering it.",
    values: [
      { value: "100", label: "100 ms" },
      { value: "0", label: "None" },
    ],
  },
  {
    ...workloadParameter,
    label: "Automatic questions",
    help: "How often members ask questions on their own. Normal is about one question per second in the whole group.",
  },
];
