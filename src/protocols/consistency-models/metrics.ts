/**
 * Compares measured latency with the lower bounds for message delays between d − u and d. In the worst case, a
 * linearizable read takes at least u/4 and a write at least u/2 (Attiya and Welch 1994). With sequential consistency or
 * stronger, a read and a write together take at least d (Lipton and Sandberg 1988).
 *
 * Latency is measured at the replica, from a request's arrival to its reply. Requests that a fault may have affected
 * don't count, and changing d or u resets the measurements.
 */
import {
  axis,
  defineChecks,
  measuredSeries,
  MILLISECOND,
  publishedSeries,
  durationValue,
  anyFault,
  computedValue,
  formulaNote,
  type ClientReply,
  type ClientRequest,
  type Latency,
  type Micros,
  type Network,
  type Plot,
  type VisualMetric,
  type World,
} from "#sdk";
import type { logEvents } from "./text.ts";
import { STORES, type Store } from "./state.ts";
import { REPLICA } from "./selectors.ts";

const { defineMetric } = defineChecks<typeof logEvents, ClientRequest | ClientReply>();

/** Messages between replicas take at least d − u and at most d. */
export interface Delays {
  readonly d: Micros;
  readonly u: Micros;
}

/** Lower bounds on a store's worst-case latency, in µs. Null means that there is no bound. */
export interface Bounds {
  readonly read: Micros | null;
  readonly write: Micros | null;
  readonly together: Micros | null;
}

/** Returns a store's lower bounds (Attiya and Welch 1994; Lipton and Sandberg 1988). */
export function boundsOf(store: Store, { d, u }: Delays): Bounds {
  switch (store) {
    case "strong":
      return { read: u / 4, write: u / 2, together: d };
    case "sequential":
      return { read: null, write: null, together: d };
    default:
      return { read: null, write: null, together: null };
  }
}

/** Returns this implementation's worst-case latency in µs: a round trip to the sequencer, or zero. */
export function worstCaseLatency(store: Store, { d }: Delays): { read: Micros; write: Micros } {
  return { read: store === "strong" ? 2 * d : 0, write: STORES.indexOf(store) < 2 ? 2 * d : 0 };
}

interface Cost {
  readonly network: Network;
  readonly delays: Delays;
  /** When each pending request arrived, by client and operation number. */
  readonly arrived: Readonly<Record<string, Micros>>;
  /** The longest read and write so far, or null if there has been none. */
  readonly read: Micros | null;
  readonly write: Micros | null;
  /** When an operation of each kind was last timed. */
  readonly timedAt: Readonly<Partial<Record<"read" | "write", Micros>>>;
}

const delaysCache = new WeakMap<Network, Delays>();

/** Returns the delays between replicas. Networks are immutable, so the result is cached. */
function delaysIn({ network, nodes }: World): Delays {
  let delays = delaysCache.get(network);
  if (delays === undefined) {
    let [d, least] = [0, Infinity];
    for (const [from, to] of network.directions()) {
      if (nodes[from]!.spec.kind !== REPLICA || nodes[to]!.spec.kind !== REPLICA) continue;
      const [low, high] = rangeOf(network.link(from, to)!.conditions.latency);
      d = Math.max(d, high);
      least = Math.min(least, low);
    }
    delaysCache.set(network, (delays = { d, u: d - least }));
  }
  return delays;
}

function rangeOf(latency: Latency): readonly [Micros, Micros] {
  switch (latency.type) {
    case "fixed":
      return [latency.value, latency.value];
    case "uniform":
      return [latency.low, latency.high];
    case "exponential":
      // An exponential delay has no maximum, so use its mean.
      return [latency.floor, latency.floor + latency.mean];
  }
}

/** Names the assumption of the bounds that fails: nothing is broken, every rule is on, and delays have a maximum. */
function boundsFault(world: World): string | null {
  const off = Object.entries(world.settings.rules).find(([, on]) => !on);
  if (off) return `the rule “${off[0]}” is off`;
  const { network } = world;
  const isUnbounded = [...network.directions()].some(
    (direction) => network.link(...direction)!.conditions.latency.type === "exponential",
  );
  return anyFault(world) ?? (isUnbounded ? "message delays have no maximum" : null);
}

/** Replaces a plot's published series with a note if an assumption fails. */
function unless(fault: string | null, plot: Plot): Plot {
  if (fault === null) return plot;
  const series = plot.series.filter(({ kind }) => kind === "measured");
  return { ...plot, series, note: formulaNote(fault) };
}

const inMs = (micros: Micros): number => micros / MILLISECOND;

/** Stops the clock for a request, if it's running. `name` is its key in `arrived`, and `type` is its operation. */
function timed(cost: Cost, name: string, type: string, time: Micros): Cost {
  const { [name]: began, ...arrived } = cost.arrived;
  if (began === undefined) return cost;
  const f = type === "read" ? "read" : "write";
  const timedAt = { ...cost.timedAt, [f]: time };
  return { ...cost, arrived, timedAt, [f]: Math.max(time - began, cost[f] ?? 0) };
}

/** Creates the latency metric for a store. */
export function costOf(store: Store): VisualMetric<Cost> {
  return defineMetric<Cost>({
    id: "cost",
    start: (world) => ({
      network: world.network,
      delays: delaysIn(world),
      arrived: {},
      read: null,
      write: null,
      timedAt: {},
    }),
    measuredAt: ({ timedAt: { read = 0, write = 0 } }) => Math.max(read, write),
    on: {
      intervention(cost, { data: { what } }) {
        if (what.type === "client") return cost;
        return { ...cost, arrived: {}, ...(what.type === "rule" && { read: null, write: null }) };
      },
      deliver: {
        ClientRequest(cost, { op }, { peer, time }, world) {
          const name = `${peer} ${op}`;
          return anyFault(world) === null && cost.arrived[name] === undefined
            ? { ...cost, arrived: { ...cost.arrived, [name]: time } }
            : cost;
        },
      },
      // A request that is still unanswered when its client gives up has taken at least this long.
      return: (cost, { node, time, data }) =>
        timed(cost, `${node} ${data.op}`, data.operation.f, time),
      send: {
        ClientReply(cost, { op }, { peer, time }, world) {
          const call = world.node(peer).calls.find((pending) => pending.op === op);
          return call ? timed(cost, `${peer} ${op}`, call.operation.f, time) : cost;
        },
      },
    },
    step(cost, _, world) {
      const { network } = world;
      if (network === cost.network) return cost;
      const delays = delaysIn(world);
      const same = delays.d === cost.delays.d && delays.u === cost.delays.u;
      return { ...cost, network, delays, ...(same ? {} : { read: null, write: null }) };
    },
    read: ({ read, write, delays, timedAt }, world) => [
      durationValue("slowest-read", "slowest read", read, {
        kind: "latency",
        measuredAt: timedAt.read ?? null,
      }),
      durationValue("slowest-write", "slowest write", write, {
        kind: "latency",
        measuredAt: timedAt.write ?? null,
      }),
      computedValue(
        "bound",
        "read + write lower bound",
        Math.round(inMs(boundsOf(store, delays).together ?? 0)),
        boundsFault(world),
        { unit: "ms" },
      ),
    ],
    plots: (cost, world) =>
      [operations(store, cost), stores(store, cost)].map((plot) =>
        unless(boundsFault(world), plot),
      ),
  });
}

function sumOf({ read, write }: Pick<Cost, "read" | "write">): Micros | null {
  return read === null || write === null ? null : read + write;
}

/** Converts the non-null values to points, using each one's index as x. */
function points(values: readonly (Micros | null)[]): (readonly [number, number])[] {
  return values.flatMap((value, i) => (value === null ? [] : [[i, inMs(value)] as const]));
}

function operations(store: Store, cost: Cost): Plot {
  const least = boundsOf(store, cost.delays);
  const most = worstCaseLatency(store, cost.delays);
  return {
    id: "operations",
    title: "Worst-case latency by operation",
    x: axis("", { names: ["read", "write", "read and write"] }),
    y: axis("at the replica", { unit: "ms", from: 0, to: inMs(4 * cost.delays.d) }),
    series: [
      measuredSeries("measured", "this run", "bars", points([cost.read, cost.write, sumOf(cost)])),
      publishedSeries(
        "least",
        "lower bound",
        "steps",
        points([least.read ?? 0, least.write ?? 0, least.together ?? 0]),
      ),
      publishedSeries(
        "most",
        "this database’s maximum",
        "points",
        points([most.read, most.write, sumOf(most)]),
      ),
    ],
  };
}

function stores(store: Store, cost: Cost): Plot {
  const { delays } = cost;
  return {
    id: "stores",
    title: "Read plus write latency by database",
    x: axis("", { names: STORES }),
    y: axis("worst case", { unit: "ms", from: 0, to: inMs(4 * delays.d) }),
    series: [
      measuredSeries(
        "measured",
        "this run",
        "bars",
        points(STORES.map((other) => (other === store ? sumOf(cost) : null))),
      ),
      publishedSeries(
        "least",
        "lower bound",
        "steps",
        points(STORES.map((other) => boundsOf(other, delays).together ?? 0)),
      ),
      publishedSeries(
        "most",
        "each database’s maximum",
        "points",
        points(STORES.map((other) => sumOf(worstCaseLatency(other, delays)))),
      ),
    ],
  };
}
