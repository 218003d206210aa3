/** What a learner may set, and what that does. */
import type { Parameter } from "../../../kernel/settings.ts";

export const parameters: readonly Parameter[] = [
  {
    id: "visibility",
    label: "Visibility timeout",
    help: "How long a job that was handed out is kept from others, 1 to 6 s; it counts from the next receive on.",
    values: [
      {
        value: "3s",
        label: "3 s",
        help: "Longer than a job and its two messages take, and than a worker tries at most.",
      },
      {
        value: "1s",
        label: "1 s",
        help: "About as long as a job and its two messages take: some acknowledgements come too late.",
      },
      {
        value: "6s",
        label: "6 s",
        help: "Room for a batch of four. What a dead worker held waits twice as long.",
      },
    ],
  },
  {
    id: "batch",
    label: "Batch size",
    help: "How many jobs a worker takes at once, 1 to 4. It does them one after the other; their timeout began when it got them.",
    values: [
      { value: "1", label: "1 job" },
      { value: "2", label: "Up to 2 jobs" },
      { value: "4", label: "Up to 4 jobs" },
    ],
  },
  {
    id: "capacity",
    label: "Queue capacity",
    help: "How many jobs the queue may hold, ready and in flight, 4 to 12. The broker’s memory holds 14.",
    values: [
      { value: "8", label: "8 jobs" },
      { value: "4", label: "4 jobs" },
      { value: "12", label: "12 jobs" },
    ],
  },
  {
    id: "poison",
    label: "Poison messages",
    help: "How many of the jobs that producers think of cannot be done by anybody, none to one in three.",
    values: [
      { value: "0", label: "None" },
      { value: "0.1", label: "10%" },
      { value: "0.33", label: "33%" },
    ],
  },
  {
    id: "workload",
    label: "Automatic requests",
    help: "How often producers think of a job by themselves: about 1.3 a second together, as often as the broker lets them, or never.",
    values: [
      { value: "on", label: "Normal" },
      { value: "rush", label: "Heavy", help: "More than three workers can do." },
      { value: "off", label: "Off" },
    ],
  },
];
