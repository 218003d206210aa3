/** How the manager, the agents and their messages show. */
import {
  inMemory,
  createLegend,
  createMessageRenderer,
  onDisk,
  createRenderer,
  type Cell,
  type MessageStyles,
  type StateStyle,
} from "#sdk";
import { AGENT, isOpen, type Agent, type Task } from "./agent.ts";
import { logEvents } from "./text.ts";
import { MANAGER, type Manager } from "./manager.ts";
import type { AgentMessage } from "./messages.ts";

const manager: StateStyle = {
  role: "manager",
  tone: "client",
  shape: "rounded",
  legend: "manager",
};
const managerStyles = {
  idle: manager,
  discovering: manager,
  announcing: { ...manager, ring: "deadline" },
  waiting: { ...manager, ring: "timeout" },
};
const agentStyles = {
  idle: { role: "agent", tone: "follower", shape: "circle", legend: "agent" },
  busy: { role: "contractor", tone: "leader", shape: "hexagon", legend: "agent with an open task" },
} satisfies Record<string, StateStyle>;

const request = { glyph: "diamond", tone: "client", legend: "request" } as const;
const response = { glyph: "circle", tone: "follower", legend: "card, bid or status" } as const;
const error = { glyph: "cross", tone: "candidate", legend: "error" } as const;
const messages: MessageStyles<AgentMessage> = {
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
const message = createMessageRenderer(messages);

export const legend = createLegend([managerStyles, agentStyles], messages);

const cellOf = (task: Task): Cell => ({
  text: task.taskId,
  settled: !isOpen(task),
  title: `Task ${task.taskId}, for job ${task.job}: ${task.state}`,
});

function captionOf({ state, results: { length }, work }: Task): string {
  if (state !== "working") return state;
  return length < work.steps ? `working ${length}/${work.steps}` : "working (saving)";
}

export const renderers = {
  [MANAGER]: createRenderer<Manager>({
    body: "user",
    stateStyles: managerStyles,
    logEvents,
    message,
    view: ({ job, open, contractor, taskId, heard, backlog }) => ({
      ...(open && { caption: contractor ? `job ${job} → ${contractor}` : `job ${job}` }),
      ...(heard.length > 0 && { caption: heard.join(" and ") }),
      fields: [...onDisk({ job, contractor, task: taskId }), ...inMemory({ backlog })],
    }),
  }),
  [AGENT]: createRenderer<Agent, Agent>({
    body: "server",
    stateStyles: agentStyles,
    logEvents,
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
