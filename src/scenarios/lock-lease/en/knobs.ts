/** What a learner may set, and what that does. */
import type { Parameter } from "../../../kernel/settings.ts";
import { workloadParameter } from "../../../protocols/workload.ts";

export const parameters: readonly Parameter[] = [
  {
    id: "lease",
    label: "Lease duration",
    help: "For how long the lock is lent, 3 s to 12 s by the service’s clock. It counts from the next grant on.",
    values: [
      { value: "4s", label: "4 s" },
      {
        value: "3s",
        label: "3 s",
        help: "A dead holder keeps the others out for less, and a slow one loses its turn sooner.",
      },
      { value: "6s", label: "6 s" },
      { value: "12s", label: "12 s", help: "What Chubby lends its clients to begin with." },
    ],
  },
  {
    id: "work",
    label: "Work time",
    help: "How long a holder works between reading and writing, 0.3 s to 2 s.",
    values: [
      { value: "800ms", label: "0.8 s" },
      { value: "300ms", label: "0.3 s" },
      { value: "2s", label: "2 s" },
    ],
  },
  workloadParameter,
];
