/** What a learner may set: how conflicts are handled, and what makes them frequent. */
import type { Parameter } from "../../../kernel/settings.ts";
import { workloadParameter } from "../../../protocols/workload.ts";

const plain = (...values: string[]) => values.map((value) => ({ value, label: value }));

export const parameters: readonly Parameter[] = [
  {
    id: "resolution",
    label: "Conflict resolution",
    help: "What a leader does with two concurrent writes to one row.",
    values: [
      { value: "siblings", label: "Siblings", help: "It keeps both, and a read returns both." },
      {
        value: "merge",
        label: "Merge",
        help: "Values are sets, such as milk+tea. A read returns the union of the siblings.",
      },
      { value: "lww", label: "Last write wins", help: "It keeps the higher timestamp." },
    ],
    atStart: true,
  },
  {
    id: "routing",
    label: "Write routing",
    help: "Where a client sends its writes first.",
    values: [
      { value: "nearest", label: "Nearest leader" },
      { value: "home", label: "Home leader", help: "x is written at n1, all other rows at n2." },
    ],
  },
  {
    id: "leaders",
    label: "Leaders",
    help: "How many nodes accept writes.",
    values: [
      ...plain("3", "2"),
      ...plain("10", "100").map((item) => ({ ...item, costly: true as const })),
    ],
    atStart: true,
  },
  {
    id: "load",
    label: "Background writes",
    help: "Whether each leader also writes one random row a second.",
    values: [
      { value: "off", label: "Off" },
      { value: "on", label: "On" },
    ],
    atStart: true,
  },
  {
    id: "rows",
    label: "Rows",
    help: "How many rows the load chooses from.",
    values: plain("100", "1000", "10000"),
  },
  {
    id: "told",
    label: "Propagation",
    help: "How long a write takes to reach the other leaders.",
    values: [
      { value: "at-once", label: "Simultaneous", help: "Each gets it after 500 ms." },
      {
        value: "in-turn",
        label: "Staggered",
        help: "The first gets it after 100 ms, the second after 200 ms, and so on.",
      },
    ],
    atStart: true,
  },
  workloadParameter,
];
