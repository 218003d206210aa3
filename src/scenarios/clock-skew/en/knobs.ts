/** What a learner may set, and what that does. */
import type { Parameter } from "../../../kernel/settings.ts";
import { workloadParameter } from "../../../protocols/workload.ts";

export const parameters: readonly Parameter[] = [
  workloadParameter,
  {
    id: "clients",
    label: "Client routing",
    help: "Which replica a client asks: its own every time, or another one each time.",
    values: [
      { value: "home", label: "Same replica", help: "c1 asks n1, c2 asks n2, c3 asks n3." },
      { value: "roam", label: "Round robin", help: "Each operation goes to the next replica." },
    ],
  },
];
