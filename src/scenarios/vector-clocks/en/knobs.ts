/** What a learner may set, and what that does. */
import type { Parameter } from "../../../kernel/settings.ts";

export const parameters: readonly Parameter[] = [
  {
    id: "workload",
    label: "Automatic events",
    help: "How often processes do something, and write, by themselves.",
    values: [
      { value: "on", label: "Normal", help: "Each writes every two seconds or so." },
      { value: "busy", label: "Heavy", help: "About three times as often." },
      { value: "off", label: "Off", help: "Only when you fire a process’s timer." },
    ],
  },
];
