/** Metrics for latency and read throughput, and the figure that draws the chain's arrows. */
import {
  defineChecks,
  metricValue,
  MILLISECOND,
  figureMetric,
  SECOND,
  durationValue,
  anyFault,
  formulaNote,
  isDisturbance,
  slidingWindow,
  staleReads,
  totalsAt,
  withSample,
  numeral,
  type Illustration,
  type Micros,
  type NodeId,
  type SlidingWindow,
  type Table,
  type World,
} from "#sdk";
import type { logEvents } from "./text.ts";
import type { ChainMessage } from "./messages.ts";
import { chainIn, LIMITS, servers } from "./invariants.ts";
import {
  airport,
  boardsOnly,
  countdowns,
  craqAirport,
  labAirport,
  longChain,
  repair,
  MAX_SERVERS,
  sizing,
  tradeOff,
  type Desks,
} from "./airport.ts";
import { offeredLoad } from "./client.ts";
import { dirtyTimes } from "./dirty-times.ts";
import { READ_TIME } from "./read-queue.ts";
import { readsAnywhere } from "./server.ts";

const { defineMetric } = defineChecks<typeof logEvents, ChainMessage>();

interface Timing {
  readonly took: Micros;
  readonly at: Micros;
  readonly timedOut: boolean;
  /** The length of the chain when the operation ended. */
  readonly length: number;
  /** Why the operation may have taken more network delays than the formula says, or null. */
  readonly fault: string | null;
}

interface Waits {
  /** How many times each client has sent its current operation. */
  readonly attempts: Readonly<Record<NodeId, number>>;
  /** The last operation of each kind. Servers never reject one for good, so a failure is always a timeout. */
  readonly last: Readonly<Record<string, Timing>>;
}

/** Builds a table of measured and computed values. If an assumption fails, a note replaces the computed column. */
function comparison(
  title: string,
  rows: readonly (readonly [label: string, measured: string, computed: string])[],
  fault: string | null,
): Table {
  const width = fault === null ? 2 : 1;
  return {
    type: "table",
    title,
    columns: ["measured", "computed"].slice(0, width),
    rows: rows.map(([label, ...texts]) => ({
      label,
      cells: texts.slice(0, width).map((text) => ({ text })),
    })),
    ...(fault !== null && { note: formulaNote(fault) }),
  };
}

const latency = defineMetric<Waits>({
  id: "latency",
  start: () => ({ attempts: {}, last: {} }),
  on: {
    call: (waits, { node }) => ({ ...waits, attempts: { ...waits.attempts, [node]: 0 } }),
    send: {
      ClientRequest: ({ attempts, last }, _, { node }) => ({
        attempts: { ...attempts, [node]: attempts[node]! + 1 },
        last,
      }),
    },
    return(
      { attempts, last },
      {
        node,
        time,
        data: {
          operation: { f },
          began,
          outcome,
        },
      },
      world,
    ) {
      const fault = attempts[node]! > 1 ? `the last ${f} had to be sent again` : anyFault(world);
      const timing = {
        took: time - began,
        at: time,
        timedOut: outcome !== "ok",
        length: chainIn(world).length,
        fault,
      };
      return { attempts, last: { ...last, [f]: timing } };
    },
  },
  measuredAt: ({ last }) =>
    Math.max(0, ...Object.values(last).map(({ at, timedOut }) => (timedOut ? 0 : at))),
  read: ({ last }) =>
    ["write", "read"].map((f) =>
      durationValue(f, `last ${f}`, last[f]?.took ?? null, {
        kind: "latency",
        measuredAt: last[f]?.at ?? null,
      }),
    ),
  figure({ last }, world) {
    const n = chainIn(world).length;
    const timings = Object.entries(last);
    if (timings.length === 0) return null;
    const faults = timings.map(([f, { length, fault }]) =>
      length === n ? fault : `the chain has changed since the last ${f}`,
    );
    const readDelays = world.settings.parameters["reads"] === "apportioned" ? "2 or 4" : "2";
    return comparison(
      `A chain of ${n}`,
      timings.map(([f, { took, timedOut }]) => [
        f,
        timedOut ? "timed out" : `${Math.round(took / MILLISECOND)} ms`,
        `${f === "write" ? n + 1 : readDelays} delays`,
      ]),
      anyFault(world) ?? faults.find((fault) => fault !== null) ?? null,
    );
  },
});

const WINDOW: Micros = 5 * SECOND;

interface Served {
  /** The reads whose answers reached the web server, by the server that answered. Measuring starts at the first answer. */
  readonly answers: Readonly<Record<NodeId, SlidingWindow>>;
  /** When the last fault, repair, or change of the chain or the settings happened, or null if there has been none. */
  readonly disturbedAt: Micros | null;
  readonly writtenAt: Micros | null;
}

function rateAt({ answers }: Served, id: NodeId, { time }: World): number {
  const window = answers[id];
  return window ? (totalsAt(window, time).perSecond ?? 0) : 0;
}

function totalRate(served: Served, world: World): number {
  return Math.round(servers.names(world).reduce((sum, id) => sum + rateAt(served, id, world), 0));
}

function capacityFault({ disturbedAt, writtenAt }: Served, world: World): string | null {
  const isRecent = (at: Micros | null) => at !== null && world.time - at < WINDOW + 2 * SECOND;
  const fault = anyFault(world, LIMITS);
  if (fault !== null) return fault;
  if (isRecent(disturbedAt)) return "the system changed during the measurement";
  return readsAnywhere(world.settings) && isRecent(writtenAt) ? "x is being written" : null;
}

const loadIn = ({ settings }: World) => offeredLoad(settings.parameters["load"]);

export const throughput = defineMetric<Served>({
  id: "throughput",
  start: () => ({ answers: {}, disturbedAt: null, writtenAt: null }),
  on: {
    intervention: (served, event) =>
      event.time > 0 && isDisturbance(event) ? { ...served, disturbedAt: event.time } : served,
    log: {
      added: (served, _, { time }) => ({ ...served, disturbedAt: time }),
      stored: (served, { key }, { time }) =>
        key === "x" ? { ...served, writtenAt: time } : served,
    },
    deliver: {
      Values(served, { count }, { peer, time }) {
        const known = served.answers[peer];
        // Servers that start answering later share the earliest start, so that their rates add up.
        const start = Object.values(served.answers)[0]?.start ?? time;
        const window = known ?? slidingWindow(WINDOW, start);
        const counted = withSample(window, time, time === start ? 0 : count);
        return { ...served, answers: { ...served.answers, [peer]: counted } };
      },
    },
  },
  measuredAt: ({ answers }) =>
    Math.max(0, ...Object.values(answers).map(({ latest }) => latest ?? 0)),
  read: (served, world) =>
    loadIn(world) > 0
      ? [
          metricValue("reads", "reads per second", totalRate(served, world), {
            kind: "throughput",
            measuredAt: world.time,
          }),
          metricValue(
            "readers",
            "servers answering reads",
            servers.names(world).filter((id) => rateAt(served, id, world) > 0).length,
          ),
        ]
      : [],
  figure(served, world) {
    if (Object.keys(served.answers).length === 0) return null;
    const readers = readsAnywhere(world.settings) ? chainIn(world).length : 1;
    const computed = Math.min(loadIn(world), (readers * SECOND) / READ_TIME);
    const row = ["whole chain", String(totalRate(served, world)), String(computed)] as const;
    return comparison("Reads per second", [row], capacityFault(served, world));
  },
});

/** Counts the places where a new write would get stuck: stopped servers in the chain, and cuts between neighbors. */
const breaks = defineMetric<null>({
  id: "breaks",
  start: () => null,
  read(_, world) {
    const nodes = chainIn(world).map((id) => world.node(id));
    const broken = nodes.filter(({ status, index }, i) => {
      const next = nodes[i + 1];
      return status !== "up" || (next !== undefined && world.network.link(index, next.index)!.cut);
    });
    return [metricValue("breaks", "breaks in the chain", broken.length, { kind: "current" })];
  },
});

/** Draws an arrow from each server to its successor, unless that link is cut. */
const chain = figureMetric("chain", (world) => ({
  type: "arrows",
  arrows: chainIn(world)
    .slice(1)
    .map((to, i) => ({ from: chainIn(world)[i]!, to, tone: "plain" as const }))
    .filter(
      ({ from, to }) => !world.network.link(world.node(from).index, world.node(to).index)!.cut,
    ),
}));

/** Shows each server's read rate as a bar, against the most that one server can answer. */
const readsByServer: typeof throughput = {
  id: "reads-by-server",
  start: (world) => throughput.start(world),
  observe: (served, step, world) => throughput.observe(served, step, world),
  read: () => [],
  figure(served, world) {
    if (loadIn(world) === 0) return null;
    const bars = servers.names(world).map((label) => ({
      label,
      value: Math.round(rateAt(served, label, world)),
      tone: "client" as const,
    }));
    const max = SECOND / READ_TIME;
    const answered = bars.reduce((sum, { value }) => sum + value, 0);
    const unanswered = Math.max(0, loadIn(world) - answered);
    return {
      type: "bars",
      title: `${numeral(loadIn(world))} reads per second: who answers?`,
      direction: "columns",
      max,
      bars,
      line: { at: max, text: numeral(max) },
      below: `${numeral(unanswered)} per second are left waiting.`,
      severity: unanswered > answered ? "bad" : "warning",
    };
  },
};

/** Shows the same rates as help desks, with the travelers that they serve or leave waiting. */
const desks: typeof throughput = {
  ...readsByServer,
  id: "desks",
  figure: (served, world): Illustration<Desks> => ({
    type: "illustration",
    name: "chain-replication/desks",
    title: `${numeral(loadIn(world))} reads per second: who answers?`,
    facts: {
      readsAnywhere: readsAnywhere(world.settings),
      load: loadIn(world),
      capacity: SECOND / READ_TIME,
      desks: servers
        .names(world)
        .slice(0, MAX_SERVERS)
        .map((id) => ({ id, rate: Math.round(rateAt(served, id, world)) })),
    },
  }),
};

export const metrics = [
  latency,
  throughput,
  breaks,
  chain,
  readsByServer,
  desks,
  staleReads,
  airport,
  boardsOnly,
  repair,
  craqAirport,
  labAirport,
  longChain,
  dirtyTimes,
  countdowns,
  tradeOff,
  sizing,
];
