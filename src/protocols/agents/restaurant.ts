/** Collects the facts for the pictures of Alice's restaurant, the agents that work for it, and its diners. */
import {
  defineChecks,
  figureMetric,
  fixedPicture,
  nodeSelectors,
  type Illustration,
  type Micros,
  type NodeId,
  type World,
} from "#sdk";
import { AGENT, DELAYS, isOpen, type Agent } from "./agent.ts";
import { MANAGER, type Manager } from "./manager.ts";
import { dishAt, type Dish } from "./menu.ts";
import type { AgentMessage, TaskState } from "./messages.ts";
import { tally, type Tally } from "./metrics.ts";
import { qualityProbabilities, workOf, type StepResult } from "./steps.ts";
import type { logEvents } from "./text.ts";

const agents = nodeSelectors<Agent>(AGENT);
const managers = nodeSelectors<Manager>(MANAGER);
const MAX_DISHES = 20;
/** The number of completed jobs that are remembered, to notice one that is done twice. */
const MAX_COMPLETED = 20;
const MAX_MOMENTS = 6;

export interface Ticket {
  readonly number: string;
  /** The ID of the message that created the task. */
  readonly job: number;
  readonly state: TaskState;
}

export interface Contractor {
  readonly id: NodeId;
  /** Its skill and its bid, if they have reached the manager. */
  readonly skill: string | null;
  readonly bid: number | null;
  readonly isHired: boolean;
  readonly tickets: readonly Ticket[];
}

/** An event that helps to decide how many times a job is done. */
export interface Moment {
  /** A second auction `rehire`s the same agent or `replace`s it, and a `repeat` is a second task for the job. */
  readonly kind:
    | "hire"
    | "timeout"
    | "resend"
    | "rehire"
    | "replace"
    | "start"
    | "repeat"
    | "recognize";
  readonly agent: NodeId;
}

/** What the manager has been told about the latest job, and what it owes. */
interface History {
  readonly job: number;
  readonly heard: TaskState | null;
  /** When the manager last awarded the job or got a report on it. */
  readonly silentSince: Micros | null;
  /** How many copies of the award have arrived, and whether an agent has recognized one as a duplicate. */
  readonly copies: number;
  readonly isRecognized: boolean;
  /** Each agent's latest winning bid, and what that bid was when each task was created. */
  readonly awards: Readonly<Record<NodeId, number>>;
  readonly prices: Readonly<Record<`${NodeId} ${string}`, number>>;
  readonly charges: readonly {
    readonly agent: NodeId;
    readonly number: string;
    readonly price: number;
  }[];
  readonly save: { readonly from: Micros; readonly to: Micros } | null;
  readonly cancel: { readonly from: Micros; readonly to: Micros | null } | null;
  /** The latest jobs that were completed, and how many times a job has been completed again. */
  readonly completed: readonly number[];
  readonly repeats: number;
  /** The job's latest decisive events, oldest first. */
  readonly story: readonly Moment[];
}

export interface Restaurant extends Omit<History, "awards" | "prices" | "completed"> {
  /** What the lower part of the picture shows. */
  readonly detail: "none" | "states" | "menu" | "bill" | "race" | "disks";
  /** The award on the manager's disk, with the task's number once she knows it. */
  readonly contract: {
    readonly job: number;
    readonly agent: NodeId;
    readonly number: string | null;
  } | null;
  readonly contractors: readonly Contractor[];
  readonly reported: readonly TaskState[];
  /** The latest task's stored state and steps. */
  readonly state: TaskState | null;
  readonly dishes: readonly (Dish & { readonly result: StepResult | null })[];
  /** The latest task's job and length, and the number of steps before the first of `dishes`. */
  readonly page: { readonly job: number | null; readonly steps: number; readonly first: number };
  /** Whether each step is checked. */
  readonly isChecked: boolean;
  readonly isLab: boolean;
  /** The node whose memory and disk are on the table. */
  readonly opened: NodeId;
}

const NEW_JOB = {
  job: 0,
  heard: null,
  silentSince: null,
  copies: 0,
  isRecognized: false,
  awards: {},
  prices: {},
  charges: [],
  save: null,
  cancel: null,
  story: [],
};

function factsOf(
  { awards: _, prices: __, completed: ___, ...history }: History,
  world: World,
  cast: readonly NodeId[],
  isLab: boolean,
): Omit<Restaurant, "detail" | "opened"> {
  const manager = managers.getContext(managers.one(world));
  const saved = managers.one(world).disk as Partial<Manager>;
  const tasksOf = (id: NodeId) => agents.contextOrDisk(world.node(id)).tasks ?? [];
  // If two agents have the same job, the one that the manager is waiting for counts.
  const task = (
    isLab
      ? cast.toSorted((a, b) => +(a === manager?.contractor) - +(b === manager?.contractor))
      : cast
  )
    .flatMap(tasksOf)
    .toSorted((a, b) => a.job - b.job)
    .at(-1);
  const { steps, detection } = task?.work ?? workOf(world.settings.parameters);
  const results = task?.results ?? [];
  // A long menu is open at its first mistake, or else at its latest step.
  const mistake = results.findIndex((result) => result === "wrong" || result === "failed");
  const step = mistake >= 0 ? mistake : Math.max(0, results.length - 1);
  const first = step - (step % MAX_DISHES);
  return {
    ...history,
    contract: saved.contractor
      ? { job: saved.job!, agent: saved.contractor, number: saved.taskId?.slice(1) ?? null }
      : null,
    reported: manager?.reported ?? [],
    state: task?.state ?? null,
    dishes: Array.from({ length: Math.min(MAX_DISHES, steps - first) }, (_none, i) => ({
      ...dishAt(first + i),
      result: results[first + i] ?? null,
    })),
    page: { job: task?.job ?? null, steps, first },
    isChecked: detection > 0,
    isLab,
    contractors: cast.map((id) => ({
      id,
      skill: manager?.skills[id] ?? null,
      bid: manager?.bids[id] ?? null,
      isHired: manager?.contractor === id,
      tickets: tasksOf(id)
        .filter((one) => !isLab || one.job === history.job || isOpen(one))
        .slice(-2)
        .map(({ taskId, job, state }) => ({ number: taskId.slice(1), job, state })),
    })),
  };
}

function withCompletion(before: History, job: number, agent: NodeId, taskId: string): History {
  const charge = {
    agent,
    number: taskId.slice(1),
    price: before.prices[`${agent} ${taskId}`] ?? 0,
  };
  return {
    ...before,
    charges: job === before.job ? [...before.charges, charge] : before.charges,
    completed: [...before.completed, job].slice(-MAX_COMPLETED),
    repeats: before.repeats + Number(before.completed.includes(job)),
  };
}

const withMoment = (before: History, kind: Moment["kind"], agent: NodeId): History => ({
  ...before,
  story: [...before.story, { kind, agent }].slice(-MAX_MOMENTS),
});

const restaurantOf = (
  id: string,
  title: string,
  detail: Restaurant["detail"],
  cast: readonly NodeId[] = ["b1"],
  { isLab = false, isFinal = false, opened = "b1" } = {},
) =>
  defineChecks<typeof logEvents, AgentMessage>().defineMetric<History>({
    id,
    current: true,
    start: () => ({ ...NEW_JOB, completed: [], repeats: 0 }),
    on: {
      call: (before, { data }) =>
        data.operation.f === "delegate" ? { ...before, ...NEW_JOB, job: data.op } : before,
      crash: (before, { node }) => ({
        ...before,
        isRecognized: false,
        heard: node === "c1" ? null : before.heard,
      }),
      send: {
        SendMessage(before) {
          const latest = before.story.at(-1);
          return latest?.kind === "timeout" ? withMoment(before, "resend", latest.agent) : before;
        },
        CancelTask: (before, _, { time }) => ({ ...before, cancel: { from: time, to: null } }),
      },
      deliver: {
        SendMessage: (before) => ({ ...before, copies: before.copies + 1 }),
        TaskStatus: (before, { job, state }, { time }) =>
          job === before.job ? { ...before, heard: state, silentSince: time } : before,
        CancelTask: (before, _, { time }) => ({
          ...before,
          cancel: before.cancel && { ...before.cancel, to: before.cancel.to ?? time },
        }),
      },
      log: {
        recognized: (before, _, { node }) => ({
          ...withMoment(before, "recognize", node),
          isRecognized: true,
        }),
        "timed-out": (before, { agent }) => withMoment(before, "timeout", agent),
        worked: (before, _, { time }) => ({
          ...before,
          save: { from: time, to: time + DELAYS.save },
        }),
        awarded(before, { to }, { time }, world) {
          const price = managers.getContext(managers.one(world))?.bids[to] ?? 0;
          const isFirst = Object.keys(before.awards).length === 0;
          const kind = isFirst ? "hire" : to in before.awards ? "rehire" : "replace";
          return {
            ...withMoment(before, kind, to),
            silentSince: time,
            awards: { ...before.awards, [to]: price },
          };
        },
        stored(before, { job, taskId, state }, { node }) {
          if (state === "completed") return withCompletion(before, job, node, taskId);
          if (state !== "submitted") return before;
          const price = before.awards[node] ?? 0;
          const kind = Object.keys(before.prices).length === 0 ? "start" : "repeat";
          return {
            ...withMoment(before, kind, node),
            prices: { ...before.prices, [`${node} ${taskId}`]: price },
          };
        },
      },
    },
    read: () => [],
    figure: (history, world): Illustration<Restaurant> => ({
      type: "illustration",
      name: isFinal ? "agents/tampering" : "agents/restaurant",
      title,
      facts: { ...factsOf(history, world, cast, isLab), detail, opened },
    }),
  });

export interface Diners {
  readonly right: number;
  readonly wrong: number;
  readonly failed: number;
  /** The emblem of each dish on a menu. */
  readonly menu: readonly string[];
}

const menuOf = (steps: number) => Array.from({ length: steps }, (_, i) => dishAt(i).emblem);

const diners = {
  ...tally,
  id: "diners",
  read: () => [],
  plots: () => [],
  figure: (count: Tally | null, { settings }: World): Illustration<Diners> => ({
    type: "illustration",
    name: "agents/diners",
    title: "Each diner stands for 2% of the menus",
    facts: {
      right: count?.right ?? 0,
      wrong: count?.wrong ?? 0,
      failed: count?.failed ?? 0,
      menu: menuOf(workOf(settings.parameters).steps),
    },
  }),
};

const table = {
  ...diners,
  id: "table",
  figure: (count: Tally | null, world: World): Illustration<Diners> => ({
    ...diners.figure(count, world),
    name: "agents/table",
    title: "Each diner stands for about 10% of the menus",
  }),
};

export interface Lengths {
  /** Each dish, and the chance that it and all the earlier ones are right. */
  readonly steps: readonly { readonly emblem: string; readonly chance: number }[];
  /** The chance that one dish is right without a checker. */
  readonly accuracy: number;
}

const MENU = menuOf(20);

export const examples = [
  fixedPicture("loop", { name: "agents/loop", title: "Inside b1: the agent loop" }),
  fixedPicture("tools", { name: "agents/tools", title: "Two standards" }),
  fixedPicture(
    "checkpoints",
    { name: "agents/checkpoints", title: "How often should Bolt save?" },
    MENU,
  ),
  fixedPicture(
    "blackboard",
    { name: "agents/blackboard", title: "What if two agents share one menu?" },
    [12, 9].map(dishAt),
  ),
  fixedPicture(
    "votes",
    { name: "agents/votes", title: "Which dishes does each agent get right?" },
    [15, 9, 6, 13, 18].map(dishAt),
  ),
];

const lengths = figureMetric("lengths", ({ settings }): Illustration<Lengths> => ({
  type: "illustration",
  name: "agents/lengths",
  title: "The chance that every dish so far is right",
  facts: {
    steps: MENU.map((emblem, i) => ({
      emblem,
      chance: qualityProbabilities({ ...workOf(settings.parameters), steps: i + 1 }).right,
    })),
    accuracy: workOf(settings.parameters).accuracy,
  },
}));

export const pictures = [
  restaurantOf("bids", "Who gets the job?", "none", ["a1", "a2", "b1", "b2"]),
  restaurantOf("life-cycle", "A task’s life cycle", "states"),
  restaurantOf("menu", "c1’s menu", "menu"),
  restaurantOf("bill", "What does c1 owe?", "bill"),
  restaurantOf("bills", "What does c1 owe?", "bill", ["a1", "a2", "b1"]),
  restaurantOf("polling", "The fix: keep asking, and hire no one else", "bill", ["a1", "a2", "b1"]),
  restaurantOf("disks", "What survives a crash?", "disks"),
  restaurantOf("manager-disks", "What survives a crash?", "disks", ["b1"], { opened: "c1" }),
  restaurantOf("tampering", "What does c1 owe?", "bill", ["a1", "a2", "b1"], { isFinal: true }),
  restaurantOf("race", "Which ending gets recorded first?", "race"),
  restaurantOf("free-play", "Who gets the job?", "menu", ["a1", "a2", "b1", "b2"], { isLab: true }),
  diners,
  table,
  lengths,
];
