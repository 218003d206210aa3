/** Summarizes a run as plain data, for the page, the terminal, and tests. */
import {
  MILLISECOND,
  readMonotonic,
  SECOND,
  type Micros,
  type NodeId,
  type NodeState,
  type World,
} from "#sdk";
import type { ServerSettings } from "../design/kinds.ts";
import { memoryOf } from "../parts/component.ts";
import type { NodeConfig } from "../parts/config.ts";
import type { Store } from "../stores/store.ts";
import { REASONS } from "../text.ts";
import type { Anomaly, AnomalyCount } from "./anomalies.ts";
import { percentileOf } from "./histogram.ts";
import type { MessageFigures } from "./messages.ts";
import { saturationOf } from "./saturation.ts";
import {
  costNow,
  isProvisioned,
  START,
  tallyOf,
  type FailureCount,
  type NodeSample,
  type Sample,
  type WireSample,
} from "./tally.ts";

/** What one component did on one of its wires during a period. */
export interface WireFigures {
  /** The number of attempts, and how many of those were retries. */
  readonly attempts: number;
  readonly retries: number;
  /** The average number of unanswered attempts. */
  readonly open: number;
}

/** What one component did during a period. */
export interface ComponentFigures {
  /** The number of calls that it received. For users, it's the number of requests that they sent. */
  readonly calls: number;
  /** The same, per second. */
  readonly rate: number;
  /** The share of those calls that it answered with a failure. */
  readonly errorRate: number | null;
  /** The share of time that the threads of its busiest node were occupied. Null if its threads are unlimited. */
  readonly utilization: number | null;
  /** The number of calls or jobs in its queues at the end of the period. */
  readonly waiting: number;
  /** How much `waiting` grew during the period. It's negative if the queues shrank. */
  readonly growth: number;
  /** The average number of occupied threads, over all of its nodes. */
  readonly busy: number;
  /** Its outgoing wires, by the name of the callee. */
  readonly wires: Readonly<Record<string, WireFigures>>;
  /** How long its youngest node has been running at the end of the period, in simulated µs. Null if all are down. */
  readonly uptime: Micros | null;
  readonly hitRate: number | null;
  /** The number of its provisioned nodes at the end of the period. */
  readonly nodes: number;
}

/** What happened during a period. Latencies are in ms and cover served requests. A figure is null if there is no data. */
export interface Figures {
  readonly served: number;
  readonly failed: number;
  /** The number of served requests per second. */
  readonly goodput: number;
  readonly mean: number | null;
  readonly p50: number | null;
  readonly p99: number | null;
  /** The share of finished requests that failed, from 0 to 1. */
  readonly errorRate: number | null;
  /** The average cost, in dollars per hour. */
  readonly cost: number;
  /** The reasons for failed requests, most common first. `text` follows the node's name in a sentence. */
  readonly failures: readonly (FailureCount & { readonly label: string; readonly text: string })[];
  readonly components: Readonly<Record<string, ComponentFigures>>;
  /** The calls per second between pairs of nodes. */
  readonly flows: readonly { readonly from: NodeId; readonly to: NodeId; readonly rate: number }[];
}

export interface Status {
  readonly time: Micros;
  /** The last two seconds. */
  readonly recent: Figures;
  /** The whole run. */
  readonly total: Figures;
  /** The cost right now, in dollars per hour. */
  readonly cost: number;
  /** The number of requests that users are waiting for. */
  readonly open: number;
  /** The name of the component that limits the system right now, or null if none is near its capacity. */
  readonly bottleneck: string | null;
  /**
   * The components that are at or near their capacity, each with the root cause: the component where its threads spend
   * most of their time. That's the component itself, unless they're mostly waiting for another one.
   */
  readonly saturated: Readonly<Record<string, string>>;
  /** The running nodes that act as the leader or primary of their store. In a partition, a store can have two. */
  readonly leaders: readonly NodeId[];
  readonly anomalies: Readonly<Record<Anomaly, AnomalyCount>>;
  /** The number of confirmed writes that each store, queue, or log has lost, by name. Those that have lost none are left out. */
  readonly lostWrites: Readonly<Record<string, number>>;
  /** What became of the messages in all queues and logs during the whole run. Null if the run has had neither. */
  readonly messages: MessageFigures | null;
}

export function statusOf(world: World): Status {
  const tally = tallyOf(world);
  const now = tally.sample(world);
  const recent = figuresBetween(tally.samples[0]!, now, world);
  return {
    time: world.time,
    recent,
    total: figuresBetween(START, now, world),
    cost: costNow(world),
    open: world.counters.calls - world.counters.returns,
    ...saturationOf(recent, world),
    leaders: world.nodes.filter(isLeader).map(({ spec }) => spec.id),
    anomalies: tally.anomalies.counts,
    lostWrites: { ...tally.lostWrites.counts, ...tally.messages.lost },
    messages: tally.messages.figures(),
  };
}

/** Describes the period between two samples of a run. `world` is the run at the second one. */
export function figuresBetween(from: Sample, to: Sample, world: World): Figures {
  const span = to.time - from.time;
  const served = to.served - from.served;
  const failed = to.failed - from.failed;
  const percentile = (share: number) =>
    ratio(percentileOf(to.latencies, share, from.latencies), MILLISECOND);
  const failures = [...to.failures]
    .map(([key, failure]) => ({
      ...failure,
      ...REASONS[failure.reason],
      count: failure.count - (from.failures.get(key)?.count ?? 0),
    }))
    .filter(({ count }) => count > 0)
    .sort((a, b) => b.count - a.count);
  const flows = to.nodes.flatMap(({ sent }, i) =>
    Object.entries(sent).flatMap(([id, calls]) => {
      const added = increase(from.nodes[i]?.sent[id] ?? 0, calls);
      return added > 0 && span > 0
        ? { from: world.nodes[i]!.spec.id, to: id, rate: (added * SECOND) / span }
        : [];
    }),
  );
  const members = new Map<string, NodeState[]>();
  for (const node of world.nodes) {
    const { component, kind, removed } = node.spec.config as NodeConfig;
    if (!removed && node.spec.kind === kind)
      members.set(component, [...(members.get(component) ?? []), node]);
  }
  return {
    served,
    failed,
    goodput: ratio(served * SECOND, span) ?? 0,
    mean: ratio(to.latency - from.latency, served * MILLISECOND),
    p50: percentile(0.5),
    p99: percentile(0.99),
    errorRate: ratio(failed, served + failed),
    cost: ratio(to.spent - from.spent, span) ?? costNow(world),
    failures,
    components: Object.fromEntries(
      [...members].map(([name, nodes]) => [name, componentFigures(nodes, from, to)]),
    ),
    flows,
  };
}

function componentFigures(nodes: readonly NodeState[], from: Sample, to: Sample): ComponentFigures {
  const span = to.time - from.time;
  type Counter = Exclude<keyof NodeSample, "sent" | "wires" | "waiting">;
  const added = ({ index }: NodeState, counter: Counter) =>
    increase(from.nodes[index]?.[counter] ?? 0, to.nodes[index]![counter]);
  const sum = (counter: Counter) => nodes.reduce((total, node) => total + added(node, counter), 0);
  let utilization: number | null = null;
  let waiting = 0;
  let waitingBefore = 0;
  let uptime = Infinity;
  for (const node of nodes) {
    const memory = memoryOf(node);
    const load = memory?.load(0);
    waiting += load?.waiting ?? 0;
    waitingBefore += from.nodes[node.index]?.waiting ?? 0;
    if (memory) uptime = Math.min(uptime, readMonotonic(node.clock, to.time) - memory.bootedAt);
    if (load && load.threads !== Infinity && span > 0)
      utilization = Math.max(
        utilization ?? 0,
        Math.min(1, added(node, "busyTime") / (load.threads * span)),
      );
  }
  const calls = sum("calls");
  return {
    calls,
    rate: ratio(calls * SECOND, span) ?? 0,
    errorRate: calls === 0 ? null : Math.min(1, sum("failed") / calls),
    utilization,
    waiting,
    growth: waiting - waitingBefore,
    busy: ratio(sum("busyTime"), span) ?? 0,
    wires: wireFigures(nodes, from, to),
    uptime: uptime === Infinity ? null : uptime,
    hitRate: ratio(sum("hits"), sum("hits") + sum("misses")),
    nodes: nodes.filter(isProvisioned).length,
  };
}

function wireFigures(
  nodes: readonly NodeState[],
  from: Sample,
  to: Sample,
): ComponentFigures["wires"] {
  const { wires } = nodes[0]!.spec.config as NodeConfig;
  const figures = wires.map(({ to: callee }) => {
    const at = (sample: Sample, { index }: NodeState, counter: keyof WireSample) =>
      sample.nodes[index]?.wires[callee]?.[counter] ?? 0;
    const sum = (counter: keyof WireSample) =>
      nodes.reduce(
        (all, node) => all + increase(at(from, node, counter), at(to, node, counter)),
        0,
      );
    const open = ratio(sum("waitTime"), to.time - from.time) ?? 0;
    return [callee, { attempts: sum("attempts"), retries: sum("retries"), open }];
  });
  return Object.fromEntries(figures);
}

function isLeader(node: NodeState): boolean {
  const { removed } = node.spec.config as NodeConfig;
  const authority = (memoryOf(node) as Store<ServerSettings> | null)?.authority;
  return node.status === "up" && !removed && Boolean(authority);
}

/** Returns how much a counter has grown. If it's lower than before, its node restarted and counted from zero. */
function increase(before: number, after: number): number {
  return after >= before ? after - before : after;
}

function ratio(part: number | null, whole: number): number | null {
  return part === null || whole === 0 ? null : part / whole;
}
