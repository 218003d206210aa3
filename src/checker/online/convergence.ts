/**
 * Monitors a bounded form of eventual consistency (Vogels 2009; Burckhardt 2014, §5): once faults and updates stop, all
 * replicas must agree within a fixed time. The check runs at the first event after that time has passed.
 */
import type { NodeId, Operation } from "../../sim/behavior.ts";
import { healthyWhen } from "../../sim/is-healthy.ts";
import { HOLDS, type CheckResult, type Monitor } from "../../sim/monitor.ts";
import type { Settings } from "../../sim/settings.ts";
import { formatSeconds, type Micros } from "../../sim/time.ts";
import type { TraceEvent } from "../../sim/trace.ts";
import type { NodeState, World } from "../../sim/world.ts";

export interface ConvergenceOptions {
  /** The kind of node that stores replicas. */
  readonly kind: string;
  guaranteed(settings: Settings): boolean;
  /** How long replicas may differ after the last fault or write, in simulated µs. */
  readonly within: Micros;
  /**
   * The check is skipped if the network is too slow to deliver this many messages, one after another, in the time
   * `within`. Defaults to 4.
   */
  readonly trips?: number;
  /** Returns a replica's contents by key, as strings that are equal when the versions are equal. */
  copies(node: NodeState): Readonly<Record<string, string>>;
  /** Returns the nodes that should store a key. Defaults to every node of `kind`. */
  holders?(key: string, world: World): readonly NodeId[];
}

interface QuietPeriod {
  /** The time of the last fault or write. */
  readonly since: Micros;
  /** True once the replicas have been compared since the last fault or write. */
  readonly checked: boolean;
  readonly result: CheckResult;
}

/** Creates a monitor that checks that the replicas agree after faults and writes stop. */
export function convergence(options: ConvergenceOptions): Monitor<QuietPeriod> {
  const faultless = healthyWhen((slowest) => slowest <= options.within / (options.trips ?? TRIPS));
  return {
    id: "eventual",
    title: "Eventual consistency",
    eli5: "When everybody can talk again and nobody writes, all copies become the same.",
    source: "Vogels 2009; DeCandia 2007 §4.6",
    guaranteed: (settings) => options.guaranteed(settings),
    start: () => ({ since: 0, checked: false, result: HOLDS }),
    observe(state, step, world) {
      if (step.events.some(restartsQuietPeriod)) {
        if (state.since === world.time && !state.checked) return state;
        return { ...state, since: world.time, checked: false };
      }
      if (state.checked || world.time - state.since < options.within) return state;
      if (!faultless(world) || !nobodyUpdates(world) || overdue(world, state.since)) return state;
      return { ...state, checked: true, result: compare(options, world, state.since) };
    },
    check: (state) => state.result,
  };
}

/**
 * Returns true if an event restarts the wait for the replicas to converge: a user intervention, a change in a node's
 * status, or an update.
 */
function restartsQuietPeriod(event: TraceEvent): boolean {
  switch (event.type) {
    case "intervention":
    case "crash":
    case "restart":
    case "pause":
    case "resume":
      return true;
    case "call":
    case "return":
      return updates(event.data.operation);
    default:
      return false;
  }
}

/** Returns true if an operation may change the replicas, which is anything but a read. */
function updates({ f }: Operation): boolean {
  return f !== "read";
}

/**
 * By default, assume that repairing a replica takes this many consecutive messages to compare, request, and send
 * copies.
 */
const TRIPS = 4;

function nobodyUpdates({ nodes }: World): boolean {
  return !nodes.some((node) => node.calls.some((call) => updates(call.operation)));
}

/**
 * Returns true if a message sent before `since`, the time of the last fault or write, is still in flight. The user
 * delayed it, and it may still deliver an update.
 */
function overdue(world: World, since: Micros): boolean {
  for (const packet of world.packets.values()) if (packet.sent < since) return true;
  return false;
}

function compare(options: ConvergenceOptions, world: World, since: Micros): CheckResult {
  const replicas = world.nodes.filter((node) => node.spec.kind === options.kind);
  const held = replicas.map((node) => options.copies(node));
  for (const key of new Set(held.flatMap((copies) => Object.keys(copies)))) {
    const holders = options.holders?.(key, world);
    const [first, ...rest] = replicas
      .map((node, i) => ({ id: node.spec.id, holds: held[i]![key] ?? "nothing" }))
      .filter(({ id }) => holders?.includes(id) ?? true);
    const other = rest.find((item) => item.holds !== first?.holds);
    if (!first || !other) continue;
    const quietSince = formatSeconds(since);
    return {
      verdict: "violated",
      eli5: `${first.id} still shows ${key} = ${first.holds} and ${other.id} shows ${key} = ${other.holds}, although everybody has been able to talk for a long time.`,
      expert: `${key} is ${first.holds} at ${first.id} but ${other.holds} at ${other.id}, with no fault and no write since ${quietSince}: the replicas have not converged.`,
      nodes: [first.id, other.id],
    };
  }
  return HOLDS;
}
