/**
 * Eventual consistency as something that can be checked (Vogels 2009; Burckhardt 2014 §5): once faults have ended and
 * nobody updates anything any more, all replicas hold the same within a bounded while. Judged each time the while has passed, on
 * whatever event comes next.
 */
import type { NodeId, Operation } from "../../sim/behavior.ts";
import { faultlessWhen } from "../../sim/is-healthy.ts";
import { HOLDS, type CheckResult, type Monitor } from "../../sim/monitor.ts";
import type { Settings } from "../../sim/settings.ts";
import { formatSeconds, type Micros } from "../../sim/time.ts";
import type { TraceEvent } from "../../sim/trace.ts";
import type { NodeState, World } from "../../sim/world.ts";

export interface ConvergenceOptions {
  /** The kind of node that keeps copies. */
  readonly kind: string;
  guaranteed(settings: Settings): boolean;
  /** How long after the last fault and the last write the copies may still differ, in simulated µs. */
  readonly within: Micros;
  /** How many messages in a row must fit into that time; 4 by default. On a slower network nothing is judged. */
  readonly trips?: number;
  /** What a replica holds, key by key, as texts that are equal when the versions are. */
  copies(node: NodeState): Readonly<Record<string, string>>;
  /** Who is to have a copy of a key; by default every node of the kind. */
  holders?(key: string, world: World): readonly NodeId[];
}

interface Calm {
  /** Since when there has been neither fault nor write. */
  readonly since: Micros;
  /** This calm has been judged. */
  readonly checked: boolean;
  readonly result: CheckResult;
}

/** The replicas agree once faults and writes have ended. */
export function convergence(options: ConvergenceOptions): Monitor<Calm> {
  const faultless = faultlessWhen(
    (slowest) => slowest <= options.within / (options.trips ?? TRIPS),
  );
  return {
    id: "eventual",
    title: "Eventual consistency",
    eli5: "When everybody can talk again and nobody writes, all copies become the same.",
    source: "Vogels 2009; DeCandia 2007 §4.6",
    guaranteed: (settings) => options.guaranteed(settings),
    start: () => ({ since: 0, checked: false, result: HOLDS }),
    observe(state, step, world) {
      if (step.events.some(disturbs)) {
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

/** Whether an event begins a calm anew: a hand acts, or somebody writes. */
function disturbs(event: TraceEvent): boolean {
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

/** Whether it may change what replicas hold: a write, an add, an increment; anything but a read. */
function updates({ f }: Operation): boolean {
  return f !== "read";
}

/** How often within the while a message must be able to get through, one after another: copies are compared, asked for and sent. */
const TRIPS = 4;

function nobodyUpdates({ nodes }: World): boolean {
  return !nodes.some((node) => node.calls.some((call) => updates(call.operation)));
}

/** A message of before the calm is still under way: a hand has delayed it, and it may still bring something. */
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
    const calm = formatSeconds(since);
    return {
      verdict: "violated",
      eli5: `${first.id} still shows ${key} = ${first.holds} and ${other.id} shows ${key} = ${other.holds}, although everybody has been able to talk for a long while.`,
      expert: `${key} is ${first.holds} at ${first.id} but ${other.holds} at ${other.id}, with no fault and no write since ${calm}: the replicas have not converged.`,
      nodes: [first.id, other.id],
    };
  }
  return HOLDS;
}
