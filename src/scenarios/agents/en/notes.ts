/** What manager and agents tell of themselves. For a child, a cake is ordered from one of several bakers. */
import type { LogEvents } from "../../../protocols/notes.ts";
import type { OfJob, OfTask, Status, TaskState } from "../messages.ts";
import type { Quality, Work } from "../steps.ts";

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
