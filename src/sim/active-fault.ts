/**
 * Finds the faults that are in effect right now. Liveness checks and formulas hold only under assumptions, and these
 * functions name the assumption that fails. Each returns a clause such as `n2 is down`, or null if there is no fault.
 */
import type { NodeId } from "./behavior.ts";
import { TRUE_RATE } from "./clock.ts";
import { maxLatency, type Latency } from "./conditions.ts";
import type { Network } from "./network.ts";
import { formatSpan, type Micros } from "./time.ts";
import type { TraceEvent } from "./trace.ts";
import type { NodeState, World } from "./world.ts";

/** The network conditions that don't count as a fault. */
export interface LinkLimits {
  /** The longest one-way delay, in simulated µs. By default, any delay is allowed. */
  readonly maxDelay?: Micros;
  /** The highest loss rate, from 0 to 1. Defaults to 0. */
  readonly maxLoss?: number;
  /** The highest duplication rate, from 0 to 1. By default, any rate is allowed. */
  readonly maxDuplication?: number;
}

/** A clock counts as faulty if its rate is off by more than this fraction. */
const MAX_DRIFT = 0.1;
/** An exponential delay has no maximum, but only one message in 22,000 takes longer than this many times the mean. */
const TAIL_MEANS = 10;

/** Describes what is wrong with a node: it's down, paused, slow, or Byzantine, or its timers or clock are off. */
export function nodeFault(world: World, id: NodeId): string | null {
  return faultOf(world.node(id), world);
}

function faultOf({ spec: { id }, status, slow, traitor, clock }: NodeState, world: World) {
  if (status === "crashed") return `${id} is down`;
  if (status === "paused") return `${id} is paused`;
  if (slow > 0) return `${id} is slow`;
  if (traitor !== null) return `${id} is Byzantine`;
  if (Math.abs(clock.rate / TRUE_RATE - 1) >= MAX_DRIFT)
    return `${id}’s clock runs too ${clock.rate > TRUE_RATE ? "fast" : "slow"}`;
  return world.holdTimers ? "timers are on hold" : null;
}

/** Describes what is wrong with the link between two nodes, in either direction. Nodes without a link have no fault. */
export function linkFault(
  world: World,
  a: NodeId,
  b: NodeId,
  limits: LinkLimits = {},
): string | null {
  const [i, j] = [world.node(a).index, world.node(b).index];
  return (
    directionFault(world, i, j, limits) ??
    directionFault(world, j, i, limits) ??
    backlogFault(world, (from, to) => (from === i && to === j) || (from === j && to === i))
  );
}

function directionFault(world: World, from: number, to: number, limits: LinkLimits) {
  const link = world.network.link(from, to);
  if (link === null) return null;
  const { maxDelay = Infinity, maxLoss = 0, maxDuplication = 1 } = limits;
  const { latency, loss, duplication } = link.conditions;
  const name = () => `the link from ${world.nodes[from]!.spec.id} to ${world.nodes[to]!.spec.id}`;
  if (link.cut) return `${name()} is ${link.stall === null ? "cut" : "stalled"}`;
  if (link.held) return `${name()} is on hold`;
  if (loss > maxLoss) return `${name()} loses ${Number((100 * loss).toFixed(2))}% of its messages`;
  if (duplication > maxDuplication) return `${name()} duplicates messages`;
  if (longestDelay(latency) > maxDelay)
    return `${name()} can take longer than ${formatSpan(maxDelay)}`;
  return null;
}

function longestDelay(latency: Latency): Micros {
  return latency.type === "exponential"
    ? latency.floor + TAIL_MEANS * latency.mean
    : maxLatency(latency);
}

/** A stalled link stays unusable after it heals, until TCP's next retransmission. */
function backlogFault(world: World, matches: (from: number, to: number) => boolean) {
  for (const { from, to } of world.connections.values())
    if (matches(from, to))
      return `${world.nodes[from]!.spec.id} is waiting to retransmit to ${world.nodes[to]!.spec.id}`;
  return null;
}

/** Describes the first fault of any of these nodes, or of a link between two of them. */
export function groupFault(
  world: World,
  group: readonly NodeId[],
  limits: LinkLimits = {},
): string | null {
  for (const id of group) {
    const fault = nodeFault(world, id);
    if (fault !== null) return fault;
  }
  for (const [i, a] of group.entries())
    for (const b of group.slice(i + 1)) {
      const fault = linkFault(world, a, b, limits);
      if (fault !== null) return fault;
    }
  return null;
}

/** Networks are immutable and rarely replaced, so each one is scanned once for each set of limits. */
const scanned = new WeakMap<Network, Map<string, string | null>>();

/** Describes the first fault of any node or link. It takes time proportional to the number of nodes. */
export function anyFault(world: World, limits: LinkLimits = {}): string | null {
  for (const node of world.nodes) {
    const fault = faultOf(node, world);
    if (fault !== null) return fault;
  }
  let known = scanned.get(world.network);
  if (known === undefined) scanned.set(world.network, (known = new Map()));
  const key = `${limits.maxDelay} ${limits.maxLoss} ${limits.maxDuplication}`;
  if (!known.has(key)) known.set(key, networkFault(world, limits));
  return known.get(key) ?? backlogFault(world, () => true);
}

function networkFault(world: World, limits: LinkLimits): string | null {
  for (const [from, to] of world.network.directions()) {
    const fault = directionFault(world, from, to, limits);
    if (fault !== null) return fault;
  }
  return null;
}

/** The servers that a client needs, for {@link quorumFault}. */
export interface QuorumNeed extends LinkLimits {
  readonly members: readonly NodeId[];
  /** How many members have to be healthy and connected to each other. Defaults to a majority. */
  readonly size?: number;
}

/**
 * Describes why a client has no quorum. A quorum is a group of healthy members whose links to each other and to the
 * client all work in both directions. Pass null as the client to ignore client links. The search is exponential in the
 * worst case, so use it for small clusters only.
 */
export function quorumFault(world: World, client: NodeId | null, need: QuorumNeed): string | null {
  const { members, size = (members.length >> 1) + 1 } = need;
  const connected = (a: NodeId, b: NodeId) => linkFault(world, a, b, need) === null;
  const hasClique = (candidates: readonly NodeId[], missing: number): boolean =>
    missing <= 0 ||
    candidates.some(
      (id, i) =>
        candidates.length - i >= missing &&
        hasClique(
          candidates.slice(i + 1).filter((other) => connected(id, other)),
          missing - 1,
        ),
    );
  const usable = members.filter(
    (id) => nodeFault(world, id) === null && (client === null || connected(client, id)),
  );
  if (hasClique(usable, size)) return null;
  const fault = groupFault(world, client === null ? members : [...members, client], need);
  const group = size === 1 ? "a healthy server" : `${size} healthy, connected servers`;
  const lack = client === null ? `there aren’t ${group}` : `${client} can’t reach ${group}`;
  return fault === null ? lack : `${lack} (${fault})`;
}

/** Returns whether an event injects or repairs a fault or changes a setting, after which a system may need to settle. */
export function isDisturbance(event: TraceEvent): boolean {
  if (event.type === "intervention") return event.data.what.type !== "client";
  return event.type === "crash" || event.type === "restart" || event.type === "error";
}

/** Returns whether nothing will ever happen again unless the user intervenes. Monitors don't run in that state. */
export function isIdle({ packets, connections, nodes, steps }: World): boolean {
  // Before the first step, the nodes are still booting.
  if (steps === 0) return false;
  return (
    packets.size === 0 && connections.size === 0 && nodes.every(({ timers }) => timers.length === 0)
  );
}
