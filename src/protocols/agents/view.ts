/** Describes how the manager, the agents, and their messages are drawn. */
import {
  inMemory,
  createLegend,
  createMessageRenderer,
  onDisk,
  createRenderer,
  type Cell,
  type MessageStyles,
  type NodeView,
  type StateStyle,
} from "#sdk";
import { AGENT, isOpen, type Agent, type Task } from "./agent.ts";
import { logEvents } from "./text.ts";
import { MANAGER, type Manager } from "./manager.ts";
import { inkOf, taskName, type AgentMessage } from "./messages.ts";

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

const QUESTION = "Formal or casual?";

const request = { glyph: "diamond", tone: "client", legend: "request" } as const;
const response = { glyph: "circle", tone: "follower", legend: "card, bid, or status" } as const;
const error = { glyph: "cross", tone: "candidate", legend: "error" } as const;
const messages: MessageStyles<AgentMessage> = {
  GetAgentCard: { ...request, label: "card?" },
  AgentCard: {
    ...response,
    label: ({ skill }) => skill,
    varies: ({ skill }) => ({ value: skill }),
  },
  TaskAnnouncement: { ...request, label: "your price?" },
  Bid: { ...response, label: ({ price }) => `bid $${price}` },
  SendMessage: { ...request, label: ({ messageId }) => `award, ID ${messageId}` },
  FollowUp: { ...request, label: "Casual!" },
  GetTask: { ...request, label: ({ taskId }) => `how’s ${taskName(taskId)}?` },
  CancelTask: { ...request, label: ({ taskId }) => `cancel ${taskName(taskId)}` },
  TaskStatus: {
    ...response,
    label: ({ state }) => (state === "input-required" ? QUESTION : state),
    varies: ({ state }) => ({ value: inkOf(state) }),
  },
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

/** Returns whether an earlier task in the list is for the same job. */
const isDuplicate = (task: Task, tasks: readonly Task[]): boolean =>
  tasks.find(({ job }) => job === task.job) !== task;

/** Returns the task's progress, or what went wrong. The learner sees undetected mistakes, although the agent doesn't. */
function statusOf(task: Task, tasks: readonly Task[]): Pick<NodeView, "caption" | "severity"> {
  const { state, results, work } = task;
  const mistake = results.findIndex((result) => result === "wrong" || result === "failed");
  if (isDuplicate(task, tasks)) return { caption: "same menu again", severity: "bad" };
  if (mistake >= 0) return { caption: `step ${mistake + 1} is wrong`, severity: "bad" };
  if (state === "failed") return { caption: "lost in a crash", severity: "bad" };
  if (state === "input-required") return { caption: QUESTION, severity: "warning" };
  if (state === "working" && results.length === work.steps) return { caption: "saving" };
  return { caption: `${results.length} of ${work.steps} steps` };
}

/** Returns the state of the latest task, and a ticket for each task that the agent remembers. */
function taskParts(tasks: readonly Task[]): Pick<NodeView, "rows" | "tickets" | "cells"> {
  const isBad = (task: Task): boolean =>
    isDuplicate(task, tasks) || task.state === "failed" || task.results.includes("wrong");
  // A ticket has no room for both the word and a long number, so all of an agent's tickets drop the word together.
  const isShort = tasks.every(({ taskId }) => taskId.length <= 2);
  return {
    rows: tasks.slice(-1).map((task) => ({
      value: inkOf(task.state),
      text: task.state,
      title: cellOf(task).title,
      pending: isOpen(task),
      conflict: isBad(task),
    })),
    tickets: tasks.map((task) => ({
      text: isShort ? taskName(task.taskId) : `#${task.taskId.slice(1)}`,
      severity: isBad(task) ? "bad" : "plain",
    })),
    cells: tasks.map(cellOf),
  };
}

export const renderers = {
  [MANAGER]: createRenderer<Manager>({
    body: "user",
    // A second terminal state can arrive after the request has ended, and the bubble has to show both.
    room: { ownWords: true },
    request: () => "delegate a task",
    stateStyles: managerStyles,
    logEvents,
    message,
    answer({ outcome, data }) {
      const text = outcome === "ok" ? "completed" : data?.["reason"];
      if (typeof text !== "string") return {};
      // A cancellation is what the manager asked for, so it isn't drawn as a failure.
      const isCanceled = text === "canceled" || text === "withdrawn";
      return { text, note: undefined, ...(isCanceled && { service: "served" }) };
    },
    view: ({ job, open, contractor, taskId, reported, backlog }) => ({
      ...(open && {
        caption: contractor ? `Waiting for ${contractor}` : "Who can help me?",
      }),
      ...(reported.length > 0 && { caption: reported.join(" and ") }),
      fields: [...onDisk({ job, contractor, task: taskId }), ...inMemory({ backlog })],
    }),
  }),
  [AGENT]: createRenderer<Agent, Agent>({
    body: "server",
    room: { rows: 1, tickets: true },
    stateStyles: agentStyles,
    logEvents,
    message,
    view({ card, tasks }) {
      const task = tasks.at(-1);
      return {
        ...taskParts(tasks),
        ...(task && statusOf(task, tasks)),
        fields: onDisk({ ...card, "task state": task?.state ?? null }),
      };
    },
    down: ({ tasks = [] }) => taskParts(tasks),
  }),
};
