/** What a learner may set, and what that does. */
import type { Parameter } from "../../../kernel/settings.ts";
import { workloadParameter } from "../../../protocols/workload.ts";

export const parameters: readonly Parameter[] = [
  {
    id: "reads",
    label: "Read mode",
    help: "How a read is answered.",
    values: [
      {
        value: "read-index",
        label: "ReadIndex",
        help: "The leader asks a majority whether it still leads, and answers from its state.",
      },
      {
        value: "lease",
        label: "Lease",
        help: "A majority's last answers are a promise for a while: the leader answers at once.",
      },
      {
        value: "log",
        label: "Via the log",
        help: "A read is an entry of the log like a write.",
      },
      {
        value: "follower",
        label: "Any server",
        help: "The server that is asked answers from its own state, be it old or new.",
      },
    ],
  },
  workloadParameter,
];
