/** Counts the requests that busy clients complete per second under each stall time, next to the formula's value. */
import {
  anyFault,
  commonLatency,
  defineChecks,
  formulaNote,
  isDisturbance,
  metricValue,
  MILLISECOND,
  SECOND,
  slidingWindow,
  totalsAt,
  withSample,
  type Micros,
  type SlidingWindow,
  type World,
} from "#sdk";
import type { logEvents } from "./text.ts";
import { stallOf, TIMEOUT } from "./replica.ts";
import { CHECKPOINT_PERIOD, WINDOW } from "./state.ts";

/** A period with busy clients and unchanged settings. Times are simulated µs. */
export interface Tally {
  readonly stall: Micros;
  readonly since: Micros;
  /** When the period ended, or null if it's still running. */
  readonly until: Micros | null;
  /** The requests that began and ended in the period: all of them, and the recent ones. */
  readonly requests: number;
  readonly recent: SlidingWindow;
  /** How long the latest request took. Before the first, it's the longest that one should take. */
  readonly took: Micros;
  /** The formula's rate or, if one of its assumptions failed during the period, that assumption as a clause. */
  readonly computed: number | string;
}

export interface Throughput {
  /** The latest period of each stall time, oldest first. */
  readonly tallies: readonly Tally[];
  readonly view: number;
  readonly measuredAt: Micros;
}

const RECENT = 5 * SECOND;
const MAX_ROWS = 5;
/** With more clients than this, some requests have to wait for the next checkpoint to move the water marks. */
const MAX_CLIENTS = WINDOW - CHECKPOINT_PERIOD + 1;

/**
 * Returns the time up to which requests are counted. Busy clients finish in rounds, so a count that ended in the middle
 * of a round would be too low. The unfinished round is left out until it's overdue.
 */
const countedUntil = ({ recent, since, until, took }: Tally, now: Micros): Micros =>
  Math.max(recent.latest ?? since, (until ?? now) - took);

/** Returns the period's requests divided by its length, or null until its first request is due. */
export function perSecond(tally: Tally, { time }: World): number | null {
  const length = countedUntil(tally, time) - tally.since;
  return length === 0 ? null : (tally.requests * SECOND) / length;
}

/** Each client's request takes five hops and the stall. Returns the failing assumption instead if there is one. */
function computedRate(world: World, view: number): number | string {
  const clients = world.nodes.filter(({ spec }) => spec.kind === "client").length;
  const latency = commonLatency(world.network);
  const off = Object.entries(world.settings.rules).find(([, on]) => !on);
  const fault = anyFault(world);
  if (fault !== null) return `${fault} for part of the measurement`;
  if (latency?.type !== "fixed") return "the links don’t all have the same fixed latency";
  if (off) return `the rule “${off[0]}” is off`;
  if (view > 0) return "a replica has asked for a new primary";
  if (clients > MAX_CLIENTS)
    return `more than ${MAX_CLIENTS} clients fill the window between the water marks`;
  const hops = 5 * latency.value + stallOf(world.settings);
  return hops === 0 ? "requests take no time" : (clients * SECOND) / hops;
}

const runningIn = ({ tallies }: Throughput): Tally | undefined =>
  tallies.find(({ until }) => until === null);

const withRunning = (state: Throughput, change: (tally: Tally) => Partial<Tally>): Throughput => ({
  ...state,
  tallies: state.tallies.map((tally) =>
    tally.until === null ? { ...tally, ...change(tally) } : tally,
  ),
});

/** Ends the running period, and begins another if the clients are busy. */
function restarted(state: Throughput, world: World): Throughput {
  const { time, settings } = world;
  const ended = withRunning(state, () => ({ until: time })).tallies.filter(
    (tally) => perSecond(tally, world) !== null,
  );
  if (settings.parameters["workload"] !== "busy") return { ...state, tallies: ended };
  const stall = stallOf(settings);
  const begun: Tally = {
    stall,
    since: time,
    until: null,
    requests: 0,
    recent: slidingWindow(RECENT, time),
    took: stall + TIMEOUT,
    computed: computedRate(world, state.view),
  };
  const others = ended.filter((tally) => tally.stall !== stall).slice(1 - MAX_ROWS);
  return { ...state, tallies: [...others, begun] };
}

/** Withdraws the formula's rate for the rest of the running period if one of its assumptions fails now. */
const reviewed = (state: Throughput, world: World, view = state.view): Throughput =>
  withRunning(state, ({ computed }) => ({
    computed: typeof computed === "string" ? computed : computedRate(world, view),
  }));

const rounded = (rate: number): number =>
  rate < 100 ? Math.round(10 * rate) / 10 : Math.round(rate);

export const throughput = defineChecks<typeof logEvents>().defineMetric<Throughput>({
  id: "throughput",
  start: (world) => restarted({ tallies: [], view: 0, measuredAt: 0 }, world),
  measuredAt: ({ measuredAt }) => measuredAt,
  on: {
    intervention(state, { data: { what } }, world) {
      // Rates from another network can't be compared with those of this one.
      if (what.type === "latency") return restarted({ ...state, tallies: [] }, world);
      return what.type === "set" ? restarted(state, world) : state;
    },
    log: {
      timeout: (state, { view }, _, world) => reviewed(state, world, view),
      entered: (state, { view }) => (view > state.view ? { ...state, view } : state),
    },
    return(state, { data: { began, outcome }, time }) {
      if (outcome !== "ok") return state;
      const running = runningIn(state);
      if (!running) return state.tallies.length === 0 ? { ...state, measuredAt: time } : state;
      if (began < running.since) return state;
      return withRunning({ ...state, measuredAt: time }, ({ requests, recent }) => ({
        requests: requests + 1,
        recent: withSample(recent, time),
        took: time - began,
      }));
    },
  },
  step: (state, { events }, world) => (events.some(isDisturbance) ? reviewed(state, world) : state),
  read(state, { time }) {
    const running = runningIn(state);
    if (!running) return [];
    const rate = totalsAt(running.recent, countedUntil(running, time)).perSecond;
    return [
      metricValue("rate", "requests per second", rate && rounded(rate), {
        kind: "throughput",
        measuredAt: time,
      }),
      metricValue("views", "view changes", state.view),
    ];
  },
  figure({ tallies, view }, world) {
    const measured = tallies.filter((tally) => perSecond(tally, world) !== null);
    const fault = measured
      .map(({ computed }) => computed)
      .findLast((computed) => typeof computed === "string");
    return {
      type: "table",
      title: "Requests per second",
      columns: ["measured", "computed"],
      rows: measured.map((tally) => ({
        label: tally.stall === 0 ? "no stall" : `${tally.stall / MILLISECOND} ms`,
        cells: [
          { text: String(rounded(perSecond(tally, world)!)), tone: "leader" },
          typeof tally.computed === "string" ? null : { text: String(rounded(tally.computed)) },
        ],
      })),
      below: measured.length > 0 ? `View changes: ${view}` : "Measured only under heavy traffic.",
      ...(fault !== undefined && { note: formulaNote(fault) }),
    };
  },
});
