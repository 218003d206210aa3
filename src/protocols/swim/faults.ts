/**
 * Records where and when faults occurred, so that the accuracy invariants can tell which mistakes were avoidable. A
 * member is faulty while it's down, paused, or slow, or its clock drifts. A link is faulty while either direction is
 * cut, held, slow, or lossy. Interventions on single messages, timers, and clocks count too. A fault lasts until
 * everything that it could have delayed has finished.
 */
import {
  maxLatency,
  TRUE_RATE,
  groupFault,
  type Intervention,
  type Micros,
  type Network,
  type NodeId,
  type NodeState,
  type StepView,
  type World,
} from "#sdk";
import { suspicionTimeout } from "./parameters.ts";
import type { MemberConfig } from "./state.ts";

/** The location of a fault: a member, a link (`n1|n2`), or the whole system. */
type Where = string;
const EVERYWHERE: Where = "*";

interface Fault {
  readonly where: Where;
  readonly from: Micros;
  readonly to: Micros;
}

export interface FaultHistory {
  readonly network: Network;
  readonly holdTimers: boolean;
  /** The start time of each ongoing fault. */
  readonly present: ReadonlyMap<Where, Micros>;
  readonly past: readonly Fault[];
}

export function initialFaultHistory(world: World): FaultHistory {
  return { network: world.network, holdTimers: false, present: currentFaults(world), past: [] };
}

export function linkOf(a: NodeId, b: NodeId): Where {
  return a < b ? `${a}|${b}` : `${b}|${a}`;
}

/** Returns the history after a step, or the same object if nothing changed. */
export function afterStep(before: FaultHistory, { events }: StepView, world: World): FaultHistory {
  let next = before;
  const changes = events.some(({ type }) =>
    ["intervention", "crash", "restart", "pause", "resume"].includes(type),
  );
  if (changes || world.network !== before.network || world.holdTimers !== before.holdTimers) {
    const now = currentFaults(world);
    const over = [...before.present]
      .filter(([where]) => !now.has(where))
      .map(([where, from]): Fault => ({ where, from, to: world.time }));
    for (const where of now.keys()) now.set(where, before.present.get(where) ?? world.time);
    next = {
      network: world.network,
      holdTimers: world.holdTimers,
      present: now,
      past: [...before.past, ...over],
    };
  }
  for (const event of events) {
    if (event.type === "intervention") next = afterIntervention(next, event.data.what, world);
    else if (event.type === "drop" && event.data.reason !== "crashed") {
      const link = linkOf(event.node!, event.peer!);
      // A link's lasting fault already covers the messages that it drops.
      if (!next.present.has(link)) next = during(next, link, world.time, world.time);
    }
  }
  return next;
}

function during(before: FaultHistory, where: Where, from: Micros, to: Micros): FaultHistory {
  return { ...before, past: [...before.past, { where, from, to }] };
}

/** Records an intervention that takes effect at a single moment. */
function afterIntervention(before: FaultHistory, what: Intervention, world: World): FaultHistory {
  const { time } = world;
  switch (what.type) {
    case "delay":
    case "move":
    case "deliver": {
      const packet = world.packets.get(what.message);
      const ends = packet && [packet.from, packet.to].map((index) => world.nodes[index]!.spec.id);
      return during(before, ends ? linkOf(ends[0]!, ends[1]!) : EVERYWHERE, time, time);
    }
    // A timer that fires early or a clock that jumps can end a suspicion too soon.
    case "fire":
    case "clock":
    case "drift": {
      const span = Math.max(LONG_SUSPICION, suspicionTimeout(world.settings, world.nodes.length));
      return during(before, what.node, time - span, time + span);
    }
    // The member still has to process the backlog from when it was slow.
    case "slow":
      return during(before, what.node, time, world.node(what.node).busyUntil);
    // Beliefs formed under earlier settings aren't checked against the current ones.
    case "set":
      return during(before, EVERYWHERE, Number.MIN_SAFE_INTEGER, time + MAX_PERIOD);
    case "rule":
      return what.on ? during(before, EVERYWHERE, Number.MIN_SAFE_INTEGER, time) : before;
    default:
      return before;
  }
}

/** The longest that a probe can last if it started under a different period. */
const MAX_PERIOD: Micros = 5_000_000;

/** A changed timer or clock counts as a fault for at least this long, in case the suspicion timeout is raised later. */
const LONG_SUSPICION: Micros = 120_000_000;

/** Returns the location of every ongoing fault. */
function currentFaults(world: World): Map<Where, Micros> {
  const now = new Map<Where, Micros>();
  for (const node of world.nodes) if (!isHealthy(node)) now.set(node.spec.id, world.time);
  for (const where of brokenLinks(world)) now.set(where, world.time);
  if (world.holdTimers) now.set(EVERYWHERE, world.time);
  return now;
}

function isHealthy({ status, slow, traitor, clock }: NodeState): boolean {
  return status === "up" && slow === 0 && traitor === null && clock.rate === TRUE_RATE;
}

/** Returns the longest one-way delay with which an ack arrives in time. */
export function maxDelayIn({ nodes }: World): Micros {
  return (nodes[0]!.spec.config as MemberConfig).ackTimeout / 2;
}

/** Describes the first fault of these members or of a link between them, or returns null. */
export function faultAmong(world: World, members: readonly NodeState[]): string | null {
  const ids = members.map(({ spec }) => spec.id);
  return groupFault(world, ids, { maxDelay: maxDelayIn(world) });
}

/** Caches the faulty links of each network, which is immutable and rarely replaced. */
const known = new WeakMap<Network, readonly Where[]>();

function brokenLinks(world: World): readonly Where[] {
  const { network, nodes } = world;
  let broken = known.get(network);
  if (broken === undefined) {
    const found = new Set<Where>();
    for (const [from, to] of network.directions()) {
      const { cut, held, conditions } = network.link(from, to)!;
      const late = maxLatency(conditions.latency) > maxDelayIn(world);
      if (cut || held || conditions.loss > 0 || late)
        found.add(linkOf(nodes[from]!.spec.id, nodes[to]!.spec.id));
    }
    known.set(network, (broken = [...found]));
  }
  return broken;
}

// ── Queries ───────────────────────────────────────────────────────────────────────────────────────────────────

/** Returns the faults that overlap a time range, after extending each by `linger` to cover what it delayed. */
function within(
  { present, past }: FaultHistory,
  from: Micros,
  to: Micros,
  linger: Micros,
): Fault[] {
  const lasting = [...present].map(([where, since]): Fault => ({ where, from: since, to }));
  return [...past, ...lasting]
    .map((fault) => ({ ...fault, to: fault.to + linger }))
    .filter((fault) => fault.to >= from && fault.from <= to);
}

/** Returns the length of the longest part of a time range with no fault at these locations. */
export function longestFaultFreeSpan(
  faults: FaultHistory,
  locations: readonly Where[],
  from: Micros,
  to: Micros,
  linger: Micros,
): Micros {
  const bad = within(faults, from, to, linger)
    .filter(({ where }) => where === EVERYWHERE || locations.includes(where))
    .toSorted((a, b) => a.from - b.from);
  let longest = 0;
  let faultFreeSince = from;
  for (const fault of bad) {
    longest = Math.max(longest, fault.from - faultFreeSince);
    faultFreeSince = Math.max(faultFreeSince, fault.to);
  }
  return Math.max(longest, to - faultFreeSince);
}

/**
 * Returns how many paths between two members had a fault during a time range, or null if either member had one itself.
 * Each fault affects at most one path: the direct link or the path through one helper.
 */
export function faultyPathCount(
  faults: FaultHistory,
  [one, other]: readonly [NodeId, NodeId],
  from: Micros,
  to: Micros,
  linger: Micros,
): number | null {
  const faulty = new Set<Where>();
  for (const { where } of within(faults, from, to, linger)) {
    if (where === EVERYWHERE || where === one || where === other) return null;
    const ends = where.split("|");
    const touches = ends.some((end) => end === one || end === other);
    // The path through a helper counts once, even if both of its links are faulty.
    if (ends.length === 1) faulty.add(where);
    else if (touches) faulty.add(ends.find((end) => end !== one && end !== other) ?? "direct");
  }
  return faulty.size;
}

/** Returns when the last fault ended, ignoring locations for which `isDown` is true, or null if one is ongoing. */
export function faultFreeSince(
  { present, past }: FaultHistory,
  isDown: (where: Where) => boolean,
): Micros | null {
  for (const where of present.keys()) if (!isDown(where)) return null;
  const ends = [...past.map(({ to }) => to), ...present.values()];
  return ends.reduce((latest, end) => Math.max(latest, end), 0);
}
