/** Measures the wait for a core next to Erlang C and Little's law, and what the running capacity costs. */
import {
  computedValue,
  defineChecks,
  faultAtStart,
  faultWhileMeasuring,
  formulaNote,
  metricValue,
  numberOf,
  SECOND,
  type Micros,
  type NodeState,
  type Settings,
  type TableCell,
  type World,
} from "#sdk";
import { memoryOf, statsOf, type LOGS } from "../../sandbox/index.ts";
import { SERVICE_TIME } from "./design.ts";

const { defineMetric } = defineChecks<typeof LOGS>();

/**
 * Returns the mean wait in an M/M/c queue, in service times (Erlang 1917).
 * @param load - The utilization of each of the `cores`, from 0 to below 1.
 */
export function erlangWait(cores: number, load: number): number {
  const offered = cores * load;
  let erlangB = 1;
  for (let c = 1; c <= cores; c++) erlangB = (offered * erlangB) / (c + offered * erlangB);
  const erlangC = erlangB / (1 - load * (1 - erlangB));
  return erlangC / (cores * (1 - load));
}

/**
 * Returns the range that most measurements of the mean wait fall in, in service times. It's a rough fit to the error of
 * a queue in heavy traffic, whose relative variance is about 4 / ((1 − load)² × the number of requests that waited).
 */
export function likelyWaits(cores: number, load: number, requests: number): [number, number] {
  const wait = erlangWait(cores, load);
  const waited = requests * wait * cores * (1 - load);
  const factor = 1 + 6 / ((1 - load) * Math.sqrt(waited));
  return [wait / factor, wait * factor];
}

function loadOf({ parameters: { traffic, servers, cores } }: Settings): number {
  return (numberOf(traffic) * SERVICE_TIME) / SECOND / (numberOf(servers) * numberOf(cores));
}

/** Names the reason why the servers aren't independent M/M/c queues, or returns null. */
function modelFault(settings: Settings): string | null {
  const { scaling, queue, balancing, servers } = settings.parameters;
  if (scaling !== "fixed") return "the capacity isn’t fixed";
  if (queue !== "unlimited") return "the queues have a limit";
  if (balancing !== "random" && servers !== "1") return "the balancer doesn’t pick at random";
  return loadOf(settings) >= 1 ? "the queues grow without limit" : null;
}

function total({ nodes }: World, of: (server: NodeState) => number | undefined): number {
  let sum = 0;
  for (const node of nodes) if (node.spec.kind === "server") sum += of(node) ?? 0;
  return sum;
}

const waitingIn = (world: World) => total(world, (node) => memoryOf(node)?.load(0).waiting);
const startedIn = (world: World) => total(world, (node) => statsOf(node)?.started);
const waitedIn = (world: World) => total(world, (node) => statsOf(node)?.waited);
/** Keeps two decimals, or two significant digits of a smaller number. */
const rounded = (value: number | null) =>
  value === null ? null : Number(value < 0.1 ? value.toPrecision(2) : value.toFixed(2));

/** A measurement, which begins again whenever a setting changes or a server restarts. Times are in simulated µs. */
interface Waits {
  readonly since: Micros;
  /** The servers' totals when the measurement began. */
  readonly started: number;
  readonly waited: Micros;
  /** The number of waiting requests at the time `at`, and its integral until then. */
  readonly at: Micros;
  readonly waiting: number;
  readonly area: number;
  readonly repliedAt: Micros | null;
  readonly fault: string | null;
}

function begin(world: World): Waits {
  const [started, waited, waiting] = [startedIn(world), waitedIn(world), waitingIn(world)];
  const { time } = world;
  return {
    since: time,
    started,
    waited,
    at: time,
    waiting,
    area: 0,
    repliedAt: null,
    fault: faultAtStart(world),
  };
}

/** Returns the waits in seconds. The queue's length is sampled over time, separately from each request's wait. */
function resultsOf(waits: Waits, world: World) {
  const { settings, time } = world;
  const [count, span] = [startedIn(world) - waits.started, time - waits.since];
  const wait = count > 0 && span > 0 ? (waitedIn(world) - waits.waited) / count / SECOND : null;
  const fault = modelFault(settings) ?? waits.fault;
  const [cores, load] = [numberOf(settings.parameters["cores"]), loadOf(settings)];
  const formula = erlangWait(cores, load);
  const range =
    fault === null && wait !== null && formula > 0 ? likelyWaits(cores, load, count) : [];
  const [low, high] = range.map((limit) =>
    Number(((limit * SERVICE_TIME) / SECOND).toPrecision(2)),
  );
  return {
    count,
    fault,
    likely: low === undefined ? "" : `Most runs this long average a wait of ${low} to ${high} s.`,
    wait: rounded(wait),
    erlang: fault === null ? rounded((formula * SERVICE_TIME) / SECOND) : null,
    length: rounded(wait === null ? null : (waits.area + waits.waiting * (time - waits.at)) / span),
    little: rounded(wait === null ? null : (wait * count * SECOND) / span),
  };
}

export const waits = defineMetric<Waits>({
  id: "waits",
  start: begin,
  measuredAt: ({ repliedAt }) => repliedAt,
  on: {
    intervention: (state, { data }, world) => (data.what.type === "set" ? begin(world) : state),
    restart: (state, _, world) => ({ ...begin(world), fault: state.fault }),
    return: (state, { data, time }) =>
      data.outcome === "ok" ? { ...state, repliedAt: time } : state,
  },
  step(state, step, world) {
    const fault = faultWhileMeasuring(state.fault, step, world);
    const waiting = step.node?.spec.kind === "server" ? waitingIn(world) : state.waiting;
    if (waiting === state.waiting && fault === state.fault) return state;
    const area = state.area + state.waiting * (world.time - state.at);
    return { ...state, at: world.time, waiting, area, fault };
  },
  read(state, world) {
    const { wait, erlang, fault, length, little } = resultsOf(state, world);
    return [
      metricValue("wait", "Average wait, in seconds", wait),
      computedValue("erlang", "Wait by Erlang C, in seconds", erlang, fault),
      metricValue("length", "Average number waiting", length),
      metricValue("little", "Number waiting by Little’s law", little),
    ];
  },
  figure(state, world) {
    const { count, wait, erlang, fault, length, little, likely } = resultsOf(state, world);
    const cells = (...values: (number | null)[]) =>
      values.map((value) => ({ text: String(value ?? "–") }));
    return {
      type: "table",
      title: `Averages over ${count} requests`,
      columns: ["Measured", "Computed"],
      rows: [
        { label: "Wait (s)", cells: cells(wait, erlang), note: "Erlang C" },
        { label: "Waiting", cells: cells(length, little), note: "Little’s law" },
      ],
      ...(fault === null ? { below: likely } : { note: formulaNote(fault) }),
    };
  },
});

/** Draws every server's queue as a number, for a stage that has no room for the servers themselves. */
export const queues: typeof waits = {
  ...waits,
  id: "queues",
  read: () => [],
  figure(state, world) {
    const loads = world.nodes.flatMap((node) =>
      node.spec.kind === "server" ? [memoryOf(node)?.load(0)] : [],
    );
    const cells = loads.map((load): TableCell => {
      if (!load) return { text: "down", tone: "crashed" };
      return load.busy === 0 ? { text: "idle" } : { text: String(load.waiting), tone: "candidate" };
    });
    const rows = [cells.slice(0, 5), cells.slice(5)].filter((row) => row.length > 0);
    return {
      type: "table",
      title: "Fans waiting at each server",
      rows: rows.map((row) => ({ label: "", cells: row })),
      below: resultsOf(state, world).likely,
    };
  },
};

/** Returns the cores that are paid for: all of a running server's, or only the busy ones of a serverless function. */
function paidCores(node: NodeState): number {
  const load = memoryOf(node)?.load(0);
  if (!load || node.stateName === "stopped") return 0;
  return load.threads === Infinity ? load.busy : load.threads;
}

/** The state has the number of paid cores at the time `at`, and its integral until then. */
export const capacity = defineMetric<{
  readonly at: Micros;
  readonly cores: number;
  readonly bill: number;
}>({
  id: "capacity",
  current: true,
  start: () => ({ at: 0, cores: 0, bill: 0 }),
  step(state, { node }, world) {
    if (node?.spec.kind !== "server") return state;
    const bill = state.bill + state.cores * (world.time - state.at);
    return { at: world.time, cores: total(world, paidCores), bill };
  },
  read: ({ at, cores, bill }, world) => [
    metricValue("paid", "Cores paid for", cores, { kind: "current" }),
    metricValue("waiting", "Requests waiting", waitingIn(world), { kind: "current" }),
    metricValue(
      "bill",
      "Bill, in core-seconds",
      Math.round((bill + cores * (world.time - at)) / SECOND),
      {
        kind: "current",
      },
    ),
  ],
});

export const changes = defineMetric<number>({
  id: "changes",
  current: true,
  start: () => 0,
  on: { log: { scaled: (count) => count + 1 } },
  read: (count) => [metricValue("changes", "Scaling decisions", count, { kind: "current" })],
});

export const turnedAway = defineMetric<{ readonly all: number; readonly priya: number }>({
  id: "turned-away",
  current: true,
  start: () => ({ all: 0, priya: 0 }),
  on: {
    return: (counts, { node, data }) =>
      data.outcome === "fail"
        ? { all: counts.all + 1, priya: counts.priya + Number(node === "priya") }
        : counts,
  },
  read: ({ all, priya }) => [
    metricValue("turned-away", "Requests turned away", all, { kind: "current" }),
    metricValue("priya-turned-away", "Priya’s requests turned away", priya, { kind: "current" }),
  ],
});
