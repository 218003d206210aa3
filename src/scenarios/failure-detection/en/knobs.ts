/** What a learner may set: when a silent node is suspected, and how many nodes there are. */
import type { Parameter } from "../../../kernel/settings.ts";

export const parameters: readonly Parameter[] = [
  {
    id: "detector",
    label: "Timeout",
    help: "How long a node may be silent before it is suspected. Heartbeats are sent once a second.",
    values: [
      { value: "3.5s", label: "3.5 s", help: "Three heartbeats missed in a row." },
      { value: "2.5s", label: "2.5 s", help: "Two heartbeats missed in a row." },
      { value: "1.5s", label: "1.5 s", help: "One heartbeat missed." },
      {
        value: "growing",
        label: "Growing",
        help: "1.5 s, and 1 s more for each suspicion that was withdrawn.",
      },
      { value: "phi-1", label: "Phi 1", help: "The mean gap plus 1.3 standard deviations." },
      { value: "phi-3", label: "Phi 3", help: "The mean gap plus 3.1 standard deviations." },
      { value: "phi-8", label: "Phi 8", help: "The mean gap plus 5.6 standard deviations." },
      { value: "phi-20", label: "Phi 20", help: "The mean gap plus 9.3 standard deviations." },
    ],
  },
  {
    id: "nodes",
    label: "Nodes",
    help: "How many nodes there are. Each watches all the others.",
    atStart: true,
    values: [
      ...["3", "2", "10"].map((value) => ({ value, label: value })),
      {
        value: "100",
        label: "100",
        help: "9,900 heartbeats a second: this needs a fast computer.",
        costly: true,
      },
    ],
  },
];
