/** Close-ups of the agents' cards, a task's life cycle, the menu that is being translated, and the manager's bill. */
import {
  defineChecks,
  figureMetric,
  nodeSelectors,
  valueColor,
  type Bar,
  type Card,
  type Micros,
  type NodeId,
  type Token,
  type World,
} from "#sdk";
import { AGENT, DELAYS, type Agent, type Task } from "./agent.ts";
import { MANAGER, SKILL, type Manager } from "./manager.ts";
import { dishAt } from "./menu.ts";
import { inkOf, isTerminal, taskName, type AgentMessage, type TaskState } from "./messages.ts";
import { qualityProbabilities, workOf, type StepResult } from "./steps.ts";
import type { logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents, AgentMessage>();
const agents = nodeSelectors<Agent>(AGENT);
const managers = nodeSelectors<Manager>(MANAGER);

const latestTask = (world: World): Task | undefined =>
  agents
    .all(world)
    .flatMap((node) => agents.contextOrDisk(node).tasks ?? [])
    .toSorted((a, b) => a.job - b.job)
    .at(-1);

/** Shows the cards and the bids that the manager has received, and which agent it hired. */
export const bids = figureMetric("bids", (world) => {
  const manager = managers.getContext(managers.one(world));
  if (!manager) return null;
  const cards = manager.agents.map((agent): Card => {
    const [skill, bid] = [manager.skills[agent], manager.bids[agent]];
    if (skill === undefined) return { title: agent, value: "?", state: "open" };
    return {
      title: agent,
      epoch: valueColor(skill),
      emblem: skill === SKILL ? "scroll" : "artist-palette",
      tokens: [{ text: skill, epoch: valueColor(skill) }],
      ...(bid !== undefined && { value: `$${bid}` }),
      ...(skill !== SKILL && { state: "idle" }),
      ...(agent === manager.contractor && { state: "current", severity: "good", stamp: "hired" }),
    };
  });
  const title = Object.keys(manager.bids).length > 0 ? "Bids received" : "Agent cards received";
  return { type: "cards", title, rows: [{ cards }] };
});

const STATE_EMBLEMS: Record<TaskState, string> = {
  submitted: "inbox-tray",
  working: "gear",
  "input-required": "red-question-mark",
  completed: "check-mark-button",
  canceled: "stop-sign",
  failed: "collision",
};

const tokenOf = (state: TaskState): Token => ({ text: state, epoch: valueColor(inkOf(state)) });

/** Shows every state of a task, with the stored state of the latest one lit up. */
export const lifeCycle = figureMetric("life-cycle", (world) => {
  const task = latestTask(world);
  const card = (title: string, states: readonly TaskState[]): Card => ({
    title,
    tone: "follower",
    tokens: states.map((state) =>
      state === task?.state
        ? { ...tokenOf(state), state: "current" }
        : { text: state, state: "open" },
    ),
    tokensPerLine: 1,
    ...(task && states.includes(task.state) && { state: "current" }),
  });
  const cards: Card[] = [
    card("Start", ["submitted"]),
    { ...card("Back and forth", ["working", "input-required"]), link: { sign: "to" } },
    {
      ...card("One ending", ["completed", "canceled", "failed"]),
      link: { sign: "to" },
      ...(task && isTerminal(task.state) && { stamp: "final" }),
    },
  ];
  return { type: "cards", title: "A task’s life cycle", rows: [{ cards }] };
});

/** Compares the stored state of the latest task with the terminal states that the manager was told. */
export const reports = figureMetric("reports", (world) => {
  const task = latestTask(world);
  const { reported = [], contractor } = managers.getContext(managers.one(world)) ?? {};
  if (!task) return null;
  const cards: Card[] = [
    {
      title: `${contractor ?? "The agent"}’s record`,
      tone: "follower",
      emblem: "ledger",
      tokens: [tokenOf(task.state)],
    },
    {
      title: "c1 was told",
      tone: "follower",
      tokens: reported.length > 0 ? reported.map(tokenOf) : [{ text: "…", state: "open" }],
      link: { sign: "to" },
      ...(reported.length > 1
        ? { emblem: "flushed-face", severity: "bad", stamp: "which one?" }
        : { emblem: "slightly-smiling-face" }),
    },
  ];
  return { type: "cards", title: "How did the task end?", rows: [{ cards }] };
});

/** Compares the last state that the manager heard with the state that its contractor has stored. */
export const views = defineMetric<TaskState | null>({
  id: "views",
  current: true,
  start: () => null,
  on: { call: () => null, deliver: { TaskStatus: (_, { state }) => state } },
  read: () => [],
  figure(heard, world) {
    const stored = latestTask(world)?.state ?? null;
    const { contractor } = managers.getContext(managers.one(world)) ?? {};
    const card = (title: string, state: TaskState | null): Card =>
      state === null
        ? { title, emblem: "person-shrugging", tokens: [{ text: "nothing", state: "open" }] }
        : { title, emblem: STATE_EMBLEMS[state], tokens: [tokenOf(state)] };
    const cards: Card[] = [
      {
        ...card("c1 last heard", heard),
        ...(heard !== stored && { severity: "warning", stamp: "behind" }),
      },
      {
        ...card(`${contractor ?? "The agent"}’s record`, stored),
        link: { sign: heard === stored ? "=" : "≠" },
      },
    ];
    return { type: "cards", title: "Who knows what?", rows: [{ cards }] };
  },
});

type Span = { readonly from: Micros; readonly to: Micros | null } | null;
const ended = (span: Span, to: Micros): Span => span && { ...span, to: span.to ?? to };

/** Draws the time that an agent takes to save its work, below the time that a cancellation spends in flight. */
export const race = defineMetric<{ readonly save: Span; readonly cancel: Span }>({
  id: "race",
  current: true,
  start: () => ({ save: null, cancel: null }),
  on: {
    send: { CancelTask: (spans, _, { time }) => ({ ...spans, cancel: { from: time, to: null } }) },
    deliver: {
      CancelTask: (spans, _, { time }) => ({ ...spans, cancel: ended(spans.cancel, time) }),
    },
    log: {
      worked: (spans, _, { time }) => ({ ...spans, save: { from: time, to: time + DELAYS.save } }),
    },
  },
  read: () => [],
  figure({ save, cancel }, { time }) {
    const from = save?.from ?? time;
    return {
      type: "times",
      title: "Which ending gets recorded first?",
      from,
      to: from + 2 * DELAYS.save,
      stopwatch: true,
      lines: [
        {
          label: "Cancel",
          spans: cancel
            ? [{ ...cancel, text: "in flight", epoch: valueColor(inkOf("canceled")) }]
            : [],
        },
        {
          label: "Complete",
          spans: save
            ? [{ ...save, text: "saving the work", epoch: valueColor(inkOf("completed")) }]
            : [],
        },
      ],
    };
  },
});

/** Draws the computed share of correct jobs for menus of several lengths. */
export const lengths = figureMetric("lengths", ({ settings }) => {
  const work = workOf(settings.parameters);
  const bars = [1, 5, 10, 20, 50].map((length): Bar => {
    const value = Math.round(100 * qualityProbabilities({ ...work, steps: length }).right);
    const look = length === work.steps && ({ state: "current" } as const);
    return { label: `${length}`, value, text: `${value}%`, severity: "good", ...look };
  });
  const title = "Chance of a correct menu, by number of dishes";
  return { type: "bars", title, direction: "columns", max: 100, bars };
});

const SEVERITIES = { right: "good", corrected: "warning", wrong: "bad", failed: "bad" } as const;
const STAMPS = { right: "right", corrected: "second try", wrong: "wrong", failed: "failed" };
/** The most steps that have room for a picture each. */
const MAX_PICTURES = 20;

/** Shows each step of the latest task as a dish, and the translation of its worst line or else its latest one. */
export const steps = figureMetric("steps", (world) => {
  const task = latestTask(world);
  const results: readonly StepResult[] = task?.results ?? [];
  const count = task?.work.steps ?? 0;
  if (count === 0) return { type: "cards", title: "No task has started yet.", rows: [] };
  const tokens = Array.from({ length: count }, (_, i): Token => ({
    ...(count <= MAX_PICTURES && { emblem: dishAt(i).emblem }),
    ...(results[i] ? { severity: SEVERITIES[results[i]] } : { state: "open" }),
    ...(results[i] && results[i] !== "right" && { state: "current" }),
  }));
  const worst = [results.indexOf("wrong"), results.indexOf("failed"), results.indexOf("corrected")];
  const step = worst.find((i) => i >= 0) ?? Math.max(0, results.length - 1);
  const [dish, result] = [dishAt(step), results[step]];
  const severity = result && SEVERITIES[result];
  const line: Card = {
    title: `Step ${step + 1}`,
    ...(result !== "corrected" && { emblem: dish.emblem }),
    tokensPerLine: 1,
    tokens: [
      { text: dish.spanish, tone: "plain" },
      ...(result === "corrected" ? [{ text: dish.wrong, state: "gone" } as const] : []),
      severity
        ? { text: severity === "bad" ? dish.wrong : dish.right, severity }
        : { text: "…", state: "open" },
    ],
    ...(result && { severity: SEVERITIES[result], stamp: STAMPS[result] }),
  };
  const menu = { tokens, tokensPerLine: count <= MAX_PICTURES ? 5 : 10 };
  return { type: "cards", title: "c1’s menu", rows: [{ cards: [menu, line] }] };
});

/** The latest job's prices, and every task that an agent created for it. */
interface Bill {
  readonly job: number;
  readonly prices: Readonly<Record<NodeId, number>>;
  readonly tasks: readonly { agent: NodeId; taskId: string; state: TaskState }[];
}

/** Adds up the bids for the latest job's completed tasks. */
export const bill = defineMetric<Bill>({
  id: "bill",
  current: true,
  start: () => ({ job: 0, prices: {}, tasks: [] }),
  on: {
    call: (_, { data }) => ({ job: data.op, prices: {}, tasks: [] }),
    send: {
      Bid: (before, { job, price }, { node }) =>
        job === before.job ? { ...before, prices: { [node]: price, ...before.prices } } : before,
    },
    log: {
      stored(before, { job, taskId, state }, { node: agent }) {
        if (job !== before.job) return before;
        const i = before.tasks.findIndex((old) => old.agent === agent && old.taskId === taskId);
        const task = { agent, taskId, state };
        return { ...before, tasks: i < 0 ? [...before.tasks, task] : before.tasks.with(i, task) };
      },
    },
  },
  read: () => [],
  figure({ job, prices, tasks }) {
    const done = tasks.filter(({ state }) => state === "completed");
    const cards = tasks.map(({ agent, taskId, state }, i): Card => ({
      title: `${agent}, ${taskName(taskId)}`,
      epoch: valueColor(inkOf(state)),
      emblem: STATE_EMBLEMS[state],
      value: `$${state === "completed" ? (prices[agent] ?? 0) : 0}`,
      tokens: [{ text: `message ID ${job}`, tone: "client" }],
      ...(state !== "completed" && { state: "open" }),
      ...(i > 0 && { link: { sign: "+" } }),
    }));
    const total: Card = {
      title: "Total",
      emblem: "receipt",
      value: `$${done.reduce((sum, { agent }) => sum + (prices[agent] ?? 0), 0)}`,
      ...(cards.length > 0 && { link: { sign: "=" } }),
      ...(done.length === 1 && { severity: "good" }),
      ...(done.length > 1 && { severity: "bad", stamp: "too much" }),
    };
    return { type: "cards", title: "c1’s bill", rows: [{ cards: [...cards, total] }] };
  },
});
