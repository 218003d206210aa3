/** What a learner may set, and what that does. */
import type { Parameter } from "../../../kernel/settings.ts";

export const parameters: readonly Parameter[] = [
  {
    id: "algorithm",
    label: "Algorithm",
    help: "Whom a node asks: all that are stronger, or only the next one on the ring.",
    values: [
      { value: "bully", label: "Bully", help: "Everybody may ask everybody." },
      { value: "ring", label: "Ring", help: "Each node sends to the next one only." },
    ],
    atStart: true,
  },
  {
    id: "nodes",
    label: "Nodes",
    help: "How many nodes there are. The higher its number, the stronger a node.",
    values: ["6", "10", "100"].map((value) => ({ value, label: value })),
    atStart: true,
  },
  {
    id: "seats",
    label: "Ring order",
    help: "In which order the nodes sit on the ring. The bully does not care.",
    values: [
      { value: "mixed", label: "Random", help: "The seed deals the seats." },
      { value: "falling", label: "Descending", help: "Each is stronger than the next: the worst." },
      { value: "rising", label: "Ascending", help: "Each is weaker than the next: the best." },
    ],
    atStart: true,
  },
];
