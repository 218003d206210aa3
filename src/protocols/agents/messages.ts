/** Defines the messages. Announcements and bids come from the contract net (Smith 1980), and the rest from A2A 1.0, section 3.1. */

const TERMINAL = ["completed", "canceled", "failed"] as const;
/** The task states that this model uses, in life cycle order. */
export type TaskState = "submitted" | "working" | "input-required" | (typeof TERMINAL)[number];

/** Whether a task in this state has ended. */
export const isTerminal = (state: TaskState): boolean => TERMINAL.some((end) => end === state);

/** These values have the colors of the tickets in the pictures. No value is red, so a failure is purple too. */
const INKS: Readonly<Record<TaskState, string>> = {
  submitted: "4",
  working: "7",
  "input-required": "2",
  completed: "5",
  canceled: "1",
  failed: "1",
};

/** Returns the value whose color marks a state. */
export const inkOf = (state: TaskState): string => INKS[state];

/** Returns a task's name on the page, such as “task 1” for `t1`. */
export const taskName = (taskId: string): string => `task ${taskId.slice(1)}`;

/** What an agent publishes about itself. It is also its node's `config`. */
export interface AgentCard {
  readonly skill: string;
  readonly organization: string;
}

export interface OfJob {
  /** The manager's number for the job. Job numbers only increase. */
  readonly job: number;
}
export interface OfTask {
  /** The agent chooses this ID, which is unique only at that agent. */
  readonly taskId: string;
}
export interface Status extends OfJob, OfTask {
  readonly state: TaskState;
}
export interface Bid extends OfJob {
  readonly price: number;
}
/** The message that creates a task. Its ID is the job's number. */
export interface Award {
  readonly messageId: number;
}

type Named<T extends string, Fields = unknown> = { readonly type: T } & Fields;

export type AgentMessage =
  | Named<"GetAgentCard">
  | Named<"AgentCard", AgentCard>
  | Named<"TaskAnnouncement", OfJob>
  | Named<"Bid", Bid>
  | Named<"SendMessage", Award>
  // In A2A this is a SendMessage that names a task.
  | Named<"FollowUp", OfTask>
  | Named<"GetTask", OfTask>
  | Named<"CancelTask", OfTask>
  | Named<"TaskStatus", Status>
  | Named<"TaskNotCancelable", OfTask>
  | Named<"TaskNotFound", OfTask>;
