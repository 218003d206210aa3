/** The text that this protocol shows to learners. */
import { workloadParameter, integerRange, type LogEvents, type Parameter, type Rule } from "#sdk";
import type { OfJob, OfTask, Status, TaskState } from "./messages.ts";
import type { Quality, Work } from "./steps.ts";
import { DEDUPLICATE, REPORT_STORED_STATE, TERMINAL_IS_FINAL } from "./agent.ts";
import { ONE_AWARD } from "./manager.ts";

// What manager and agents tell of themselves. For a child, a cake is ordered from one of several bakers.

const BAKER: Record<TaskState, string> = {
  submitted: "writes the order into the book",
  working: "is baking",
  "input-required": "has a question about the cake",
  completed: "has the cake ready",
  canceled: "crosses the order out",
  failed: "gives up on the cake",
};
const RESULT: Record<Quality, string> = {
  right: "every step is right",
  wrong: "it contains a mistake that nobody has noticed",
  failed: "one step failed its check twice",
};

export const logEvents = {
  awarded: (manager, { job, to }: OfJob & { readonly to: string }) => ({
    eli5: `${manager} orders the cake from ${to}. No offer was cheaper.`,
    expert: `${manager} awards job ${job} to ${to}. It has received no lower bid.`,
    source: "Smith 1980",
  }),
  "timed-out": (manager, { agent }: { readonly agent: string }) => ({
    eli5: `${manager} has heard nothing from ${agent} for a while.`,
    expert: `${manager} has had no status from ${agent} in time. It does not know how far the work is.`,
    source: "A2A 1.0 §3.1.3",
  }),
  stored: (agent, { taskId, state }: Status) => ({
    eli5: `${agent} ${BAKER[state]}.`,
    expert: `${agent} stores task ${taskId} as ${state}.`,
    source: "A2A 1.0 §3.1.2",
  }),
  recognised: (agent, { job }: OfJob) => ({
    eli5: `${agent} sees that this order is not new, and starts no cake.`,
    expert: `${agent} sees that messageId ${job} is not new, and creates no task.`,
    source: "A2A 1.0 §3.3.1",
  }),
  worked: (agent, { job, quality }: OfJob & Work & { readonly quality: Quality }) => ({
    eli5: `${agent} has stopped baking. The cake is ${quality === "right" ? "good" : "spoilt"}.`,
    expert: `${agent} ends its work on job ${job}: ${RESULT[quality]}.`,
    weight: "detail",
  }),
  "completion-refused": (agent, { taskId }: OfTask) => ({
    eli5: `${agent} has packed the cake, but the order is already crossed out.`,
    expert: `${agent} cannot store ${taskId} as completed: it is already canceled.`,
    source: "A2A 1.0 §3.1.5",
  }),
} satisfies LogEvents;

// What each rule is for, and what history knows it by.

export const rules: readonly Rule[] = [
  {
    id: DEDUPLICATE,
    label: "deduplicate",
    eli5: "The baker looks at the number on your order. The same number means the same cake.",
    expert:
      "An agent stores the messageId with the task, and answers a copy with that task. Off: each copy creates a task.",
    source: "A2A 1.0 §3.3.1",
    realWorld:
      "A2A 1.0 leaves it optional. @a2a-js/sdk 1.3.0 creates two tasks for a message that is sent twice.",
  },
  {
    id: ONE_AWARD,
    label: "one award",
    eli5: "If the baker does not answer, you ask again. You do not order from another one.",
    expert:
      "After a timeout the manager asks the same contractor again. Off: it announces the job again, although the first contractor may still work.",
    source: "Smith 1980 (the award); A2A 1.0 §3.1.3 (polling)",
    realWorld:
      "Work queues such as Amazon SQS choose otherwise: after the visibility timeout another worker gets the job, so it may be done twice.",
  },
  {
    id: TERMINAL_IS_FINAL,
    label: "terminal is final",
    eli5: "An order that is crossed out in the baker’s book stays crossed out.",
    expert:
      "The first terminal state that is stored stays. Off: a completion overwrites a cancellation.",
    source: "A2A 1.0 §3.1.1, §3.1.5",
    realWorld:
      "@a2a-js/sdk 1.3.0 keeps it for status updates: it does not store another state for a task that has ended.",
  },
  {
    id: REPORT_STORED_STATE,
    label: "report stored state",
    eli5: "The baker looks into the order book before telling you anything.",
    expert:
      "An agent reports the state that its store holds. Off: it reports a completion even if the store has refused it.",
    source: "A2A 1.0 §3.1.2",
    realWorld:
      "With @a2a-js/sdk 1.3.0 and a store that takes 10 ms, a stream can end with “completed” while the stored task is canceled.",
  },
];

// What a learner may set, and what that does.

const values = (...all: readonly string[]) => all.map((value) => ({ value, label: value }));

export const parameters: readonly Parameter[] = [
  {
    id: "steps",
    label: "Steps per task (n)",
    help: "How many steps each new task has. One wrong step spoils the result.",
    values: values("20", "5", "50"),
    range: integerRange(1, 100),
  },
  {
    id: "accuracy",
    label: "Step accuracy (p)",
    help: "How often one try of one step is right. It counts from the next task on.",
    values: values("95%", "99%", "100%"),
    range: { min: "0%", max: "100%" },
  },
  {
    id: "check",
    label: "Mistakes caught",
    help: "The share of mistakes that a check finds. Such a step is tried once more. It counts from the next task on.",
    values: [
      { value: "off", label: "Off" },
      { value: "50%", label: "50%" },
      { value: "100%", label: "100%" },
    ],
    range: { min: "0%", max: "100%" },
  },
  {
    id: "question",
    label: "Follow-up question",
    help: "Whether an agent needs more input half-way through a task.",
    values: [
      { value: "off", label: "Off" },
      { value: "on", label: "On" },
    ],
  },
  { ...workloadParameter, help: "How often the manager starts jobs on its own." },
];
