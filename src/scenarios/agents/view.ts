/** How the manager, the agents and their messages show. */
import type { Cell } from "../../sdk/view/view.ts";
import { inMemory, legendOf, messageView, onDisk, presenterOf } from "../../protocols/look.ts";
import type { MessageLooks, ModeLook } from "../../protocols/look.ts";
import { AGENT, isOpen, type Agent, type Task } from "./agent.ts";
import { notes } from "./en/notes.ts";
import { MANAGER, type Manager } from "./manager.ts";
import type { AgentMessage } from "./messages.ts";

const manager: ModeLook = { role: "manager", tone: "client", shape: "rounded", means: "manager" };
const managerModes = {
  idle: manager,
  discovering: manager,
  announcing: { ...manager, ring: "deadline" },
  waiting: { ...manager, ring: "timeout" },
};
const agentModes = {
  idle: { role: "agent", tone: "follower", shape: "circle", means: "agent" },
  busy: { role: "contractor", tone: "leader", shape: "hexagon", means: "agent with an open task" },
} satisfies Record<string, ModeLook>;

const request = { glyph: "diamond", tone: "client", means: "request" } as const;
const response = { glyph: "circle", tone: "follower", means: "card, bid or status" } as const;
const error = { glyph: "cross", tone: "candidate", means: "error" } as const;
const messages: MessageLooks<AgentMessage> = {
  GetAgentCard: { ...request, label: "card?" },
  AgentCard: { ...response, label: ({ skill }) => skill },
  TaskAnnouncement: { ...request, label: ({ job }) => `job ${job}?` },
  Bid: { ...response, label: ({ price }) => `bid €${price}` },
  SendMessage: { ...request, label: ({ messageId }) => `do job ${messageId}` },
  FollowUp: { ...request, label: ({ taskId }) => `input for ${taskId}` },
  GetTask: { ...request, label: ({ taskId }) => `get ${taskId}` },
  CancelTask: { ...request, label: ({ taskId }) => `cancel ${taskId}` },
  TaskStatus: { ...response, label: ({ taskId, state }) => `${taskId} ${state}` },
  TaskNotCancelable: { ...error, label: "not cancelable" },
  TaskNotFound: { ...error, label: "not found" },
};
const message = messageView(messages);

export const legend = legendOf([managerModes, agentModes], messages);

const cellOf = (task: Task): Cell => ({
  text: task.taskId,
  settled: !isOpen(task),
  title: `Task ${task.taskId}, for job ${task.job}: ${task.state}`,
});

function captionOf({ state, results: { length }, work }: Task): string {
  if (state !== "working") return state;
  return length < work.steps ? `working ${length}/${work.steps}` : "working (saving)";
}

export const presenters = {
  [MANAGER]: presenterOf<Manager>({
    modes: managerModes,
    notes,
    message,
    view: ({ job, open, contractor, taskId, heard, backlog }) => ({
      ...(open && { caption: contractor ? `job ${job} → ${contractor}` : `job ${job}` }),
      ...(heard.length > 0 && { caption: heard.join(" and ") }),
      fields: [...onDisk({ job, contractor, task: taskId }), ...inMemory({ backlog })],
    }),
  }),
  [AGENT]: presenterOf<Agent, Agent>({
    modes: agentModes,
    notes,
    message,
    view({ card, tasks }) {
      const task = tasks.at(-1);
      return {
        ...(task && { caption: captionOf(task) }),
        cells: tasks.map(cellOf),
        fields: onDisk({ ...card }),
      };
    },
    down: ({ tasks = [] }) => ({ cells: tasks.map(cellOf) }),
  }),
};
