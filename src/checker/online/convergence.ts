/**
 * Monitors a bounded form of eventual consistency (Vogels 2009; Burckhardt 2014, §5): once faults and updates stop, all
 * replicas must agree within a fixed time. The check runs at the first event after that time has passed. If the
 * updates never stop, the property holds as long as the replicas keep reaching agreement between updates.
 */
import type { NodeId, Operation } from "../../sim/behavior.ts";
import { anyFault, isDisturbance, isIdle } from "../../sim/active-fault.ts";
import { HOLDS, notChecked, type CheckResult, type Monitor } from "../../sim/monitor.ts";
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
  /** When to compare the replicas next. Infinity once they have been found equal since the last fault or write. */
  readonly nextCheck: Micros;
  /** Whether an update has succeeded. Before that, equal replicas prove nothing. */
  readonly updated: boolean;
  /** When the replicas were last found equal between updates. Null if that hasn't happened since the last fault. */
  readonly agreed: Micros | null;
  readonly result: CheckResult;
}

/** While the replicas differ or a fault lasts, they are compared this many times per time limit. */
const CHECKS_PER_LIMIT = 4;
const STILL_SETTLING = notChecked("the replicas haven’t had enough time without writes or faults");

/**
 * Creates a monitor that checks that the replicas agree after faults and writes stop. Until then, its verdict is
 * `not-checked`, unless they agreed within the time limit. A violation lasts until a later comparison finds the replicas equal.
 */
export function convergence(options: ConvergenceOptions): Monitor<QuietPeriod> {
  const { within, trips = TRIPS } = options;
  const limits = { maxDelay: within / trips };
  const settling = (before: QuietPeriod, events: readonly TraceEvent[], world: World) => {
    const { time } = world;
    const fault = anyFault(world, limits);
    const updated = before.updated || events.some(isSuccessfulUpdate);
    let agreed = fault !== null || events.some(isDisturbance) ? null : before.agreed;
    const isDue = agreed === null || time - agreed >= within / CHECKS_PER_LIMIT;
    if (updated && fault === null && isDue && !findDifference(options, world)) agreed = time;
    const waiting = agreed !== null && time - agreed <= within ? agreedAt(agreed) : STILL_SETTLING;
    const current = fault === null ? waiting : notChecked(fault);
    const result = before.result.verdict === "violated" ? before.result : current;
    return { since: time, nextCheck: time + within, updated, agreed, result };
  };
  return {
    id: "eventual",
    title: "Eventual consistency",
    eli5: "When everybody can talk again and nobody writes, all copies become the same.",
    source: "Vogels 2009; DeCandia 2007 §4.6",
    guaranteed: (settings) => options.guaranteed(settings),
    start: () => ({
      since: 0,
      nextCheck: within,
      updated: false,
      agreed: null,
      result: STILL_SETTLING,
    }),
    observe(before, step, world) {
      const restarts = step.events.some(restartsQuietPeriod);
      const state = restarts ? settling(before, step.events, world) : before;
      // An idle system takes no more steps, so this is the last chance to compare its replicas.
      if (state.nextCheck === Infinity || (world.time < state.nextCheck && !isIdle(world)))
        return state;
      const nextCheck = world.time + within / CHECKS_PER_LIMIT;
      const fault = anyFault(world, limits) ?? pendingUpdate(world, state.since);
      const found = findDifference(options, world);
      if (fault === null)
        return found
          ? { ...state, nextCheck, result: diverged(found, state.since) }
          : { ...state, nextCheck: Infinity, result: HOLDS };
      if (found && state.result.verdict === "violated") return { ...state, nextCheck };
      const seen = found ? `The replicas still differ: ${found.text}.` : undefined;
      return { ...state, nextCheck, result: notChecked(fault, seen) };
    },
    check: (state) => state.result,
  };
}

/**
 * Returns true if an event restarts the wait for the replicas to converge: a fault, a repair, a change of
 * settings, or an update. A read doesn't, even if the user sends it.
 */
function restartsQuietPeriod(event: TraceEvent): boolean {
  switch (event.type) {
    case "intervention":
      return isDisturbance(event);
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

function isSuccessfulUpdate({ type, data }: TraceEvent): boolean {
  return type === "return" && data.outcome === "ok" && updates(data.operation);
}

function agreedAt(time: Micros): CheckResult {
  return {
    verdict: "holds",
    eli5: "The copies were all the same a moment ago.",
    expert: `The replicas were identical at ${formatSeconds(time)}, between writes.`,
  };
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

/** Describes an update that may still change a replica: an open write, or a message that the user delayed. */
function pendingUpdate({ nodes, packets }: World, since: Micros): string | null {
  const writer = nodes.find((node) => node.calls.some((call) => updates(call.operation)));
  if (writer) return `${writer.spec.id} is still writing`;
  for (const packet of packets.values())
    if (packet.sent < since) return "a delayed message is still in flight";
  return null;
}

/** Describes a key on which two running replicas differ, or returns null if they all agree. */
function findDifference(options: ConvergenceOptions, world: World): Difference | null {
  const replicas = world.nodes.filter(
    (node) => node.spec.kind === options.kind && node.status !== "crashed",
  );
  const held = replicas.map((node) => options.copies(node));
  for (const key of new Set(held.flatMap((copies) => Object.keys(copies)))) {
    const holders = options.holders?.(key, world);
    const [first, ...rest] = replicas
      .map((node, i) => ({ id: node.spec.id, holds: held[i]![key] ?? "nothing" }))
      .filter(({ id }) => holders?.includes(id) ?? true);
    const other = rest.find((item) => item.holds !== first?.holds);
    if (!first || !other) continue;
    const text = `${key} is ${first.holds} at ${first.id} but ${other.holds} at ${other.id}`;
    return { text, nodes: [first.id, other.id] };
  }
  return null;
}

interface Difference {
  readonly text: string;
  readonly nodes: readonly NodeId[];
}

function diverged({ text, nodes }: Difference, since: Micros): CheckResult {
  return {
    verdict: "violated",
    eli5: `${text}, although everybody has been able to talk for a long time.`,
    expert: `${text}, with no fault and no write since ${formatSeconds(since)}: the replicas have not converged.`,
    nodes,
  };
}
