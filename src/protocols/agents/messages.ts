/** The messages: announcement and bid are the contract net's (Smith 1980), the others are Agent2Agent's (A2A 1.0, section 3.1). */

const TERMINAL = ["completed", "canceled", "failed"] as const;
/** The states of a task that occur here, in the order of its life cycle. */
export type TaskState = "submitted" | "working" | "input-required" | (typeof TERMINAL)[number];

/** Whether a task in this state has ended. */
export const isTerminal = (state: TaskState): boolean => TERMINAL.some((end) => end === state);

/** What an agent publishes about itself. It is also its node's `config`. */
export interface AgentCard {
  readonly skill: string;
  readonly organisation: string;
}

export interface OfJob {
  /** The manager's number for it. Numbers only grow. */
  readonly job: number;
}
export interface OfTask {
  /** Chosen by the agent, and unique there. */
  readonly taskId: string;
}
export interface Status extends OfJob, OfTask {
  readonly state: TaskState;
}
export interface Bid extends OfJob {
  readonly price: number;
}
/** The first message of a task. Its id is the number of the job. */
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
