/** What a learner may set, and what that does. */
import type { Parameter } from "../../../kernel/settings.ts";

export const parameters: readonly Parameter[] = [
  {
    id: "workload",
    label: "Automatic updates",
    help: "How often processes think of an update by themselves.",
    values: [
      { value: "on", label: "Normal", help: "Each about every four seconds." },
      { value: "busy", label: "Heavy", help: "Each about once a second." },
      { value: "off", label: "Off", help: "Only when you fire a process’s timer." },
    ],
  },
];
