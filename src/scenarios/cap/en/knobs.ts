/** What a learner may set, and what that does. */
import type { Parameter } from "../../../kernel/settings.ts";
import { workloadParameter } from "../../../protocols/workload.ts";

export const parameters: readonly Parameter[] = [
  {
    id: "mode",
    label: "Mode",
    help: "What the store keeps when it cannot keep everything.",
    values: [
      {
        value: "CP",
        label: "CP",
        help: "Consistent: a majority is asked before anybody is answered. Without one: no answer.",
      },
      {
        value: "AP",
        label: "AP",
        help: "Available: every replica answers from its own copy and tells the others later.",
      },
      {
        value: "CA",
        label: "CA",
        help: "Consistent and available, as long as no link fails: one primary, and everybody has its copy.",
      },
    ],
  },
  {
    id: "conflicts",
    label: "Conflicting writes",
    help: "What becomes of two writes that did not know of each other (AP, and CA after a split).",
    values: [
      {
        value: "last-write-wins",
        label: "Last write wins",
        help: "The higher tag survives; the other write is lost, though it was acknowledged.",
      },
      {
        value: "keep-both",
        label: "Keep both",
        help: "Both are kept side by side until a write that has seen both replaces them.",
      },
    ],
  },
  {
    id: "silence",
    label: "If a replica is unreachable (CA)",
    help: "A crash and a cut look the same from afar. What a CA store does about it.",
    values: [
      {
        value: "stop",
        label: "Stop serving",
        help: "The whole store refuses until everybody answers again.",
      },
      {
        value: "carry-on",
        label: "Keep serving",
        help: "A silent node is taken for dead. After a partition both sides carry on: split brain.",
      },
    ],
  },
  workloadParameter,
];
