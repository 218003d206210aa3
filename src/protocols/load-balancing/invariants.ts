/**
 * The guarantees of a load balancer with health checks. The first two allow time to detect a failure: a server that
 * crashes right after a reply has to miss `fall` probes, and each miss takes a full interval to confirm.
 */
import {
  defineChecks,
  disksSurvive,
  TRUE_RATE,
  violated,
  checkedUnless,
  nodeFault,
  type EventId,
  type ObservedEvent,
  type Micros,
  type Network,
  type NodeId,
  type NodeState,
  type Request,
  type TraceEvent,
  type TraceEventType,
  type World,
} from "#sdk";
import { invariantInfo, verdicts, type logEvents } from "./text.ts";
import type { BalancerMessage } from "./messages.ts";
import { HEALTH_CHECK, type BalancerConfig, type Dispatched } from "./state.ts";
import { balancerIn, balancerOf, isOpen, isServer, queueOf, serversIn } from "./selectors.ts";

const { defineInvariant } = defineChecks<typeof logEvents, BalancerMessage>();

/** How long the balancer needs to notice that a server is dead, in simulated µs. */
function detectionTime(world: World): Micros {
  const { spec, clock } = balancerIn(world);
  const { fall, interval } = spec.config as BalancerConfig;
  return Math.ceil(((fall + 1) * interval * TRUE_RATE) / clock.rate);
}

/** Tracks how long the balancer has been running at a steady clock rate with health checks on. */
interface ProbingPeriod {
  readonly since: Micros;
  readonly rate: number;
  /** Whether the balancer can send its probes on time. */
  readonly able: boolean;
  /** Whether health checks are on. */
  readonly checks: boolean;
}

function firstPeriod(world: World): ProbingPeriod {
  return { since: 0, rate: balancerIn(world).clock.rate, able: true, checks: true };
}

/**
 * Updates the period after a step, and returns the same object if nothing changed. Turning health checks off doesn't
 * excuse a violation, but turning them back on restarts the detection time.
 */
function updatePeriod(period: ProbingPeriod, world: World): ProbingPeriod {
  const { status, slow, busyUntil, clock } = balancerIn(world);
  const able = status === "up" && slow === 0 && busyUntil <= world.time && !world.holdTimers;
  const checks = world.settings.rules[HEALTH_CHECK] !== false;
  const { rate } = clock;
  if (able === period.able && checks === period.checks && rate === period.rate) return period;
  const restarts = rate !== period.rate || (able && !period.able) || (checks && !period.checks);
  return { since: restarts ? world.time : period.since, rate, able, checks };
}

// ── No traffic to dead servers ───────────────────────────────────────────────────────────────────────────────

interface Dead {
  readonly since: Micros;
  /** The event that made the server unreachable. */
  readonly event: EventId;
}

interface DeadServers {
  readonly period: ProbingPeriod;
  /** Servers that are down, paused, or cut off. */
  readonly dead: ReadonlyMap<NodeId, Dead>;
  readonly network: Network;
}

function isDead(world: World, { spec, status }: NodeState): boolean {
  return status !== "up" || !isOpen(world, balancerIn(world).spec.id, spec.id);
}

const CHANGES: ReadonlySet<TraceEventType> = new Set([
  "intervention",
  "crash",
  "restart",
  "pause",
  "resume",
  "error",
]);

/** No request is sent to a server that has been dead for longer than it takes to notice. */
const noTrafficToTheDead = defineInvariant<DeadServers>({
  ...invariantInfo.noTrafficToTheDead,
  start: (world) => ({ period: firstPeriod(world), dead: new Map(), network: world.network }),
  on: {
    send: {
      Request(state, _, { id, time, node, peer }, world) {
        const dead = state.dead.get(peer);
        const { able, since } = state.period;
        const bound = detectionTime(world);
        if (!dead || !able || time - Math.max(dead.since, since) <= bound) return state;
        return violated({
          ...verdicts.sentToDead(peer, time - dead.since, time, bound),
          nodes: [node, peer],
          events: [dead.event, id],
        });
      },
    },
  },
  step(state, { events }, world) {
    const { network, time } = world;
    const period = updatePeriod(state.period, world);
    const change = events.find(({ type }) => CHANGES.has(type));
    if (change === undefined && network === state.network)
      return period === state.period ? state : { ...state, period };
    const dead = serversIn(world)
      .filter((server) => isDead(world, server))
      .map(({ spec: { id } }): [NodeId, Dead] => {
        return [id, state.dead.get(id) ?? { since: time, event: change?.id ?? 0 }];
      });
    return { period, dead: new Map(dead), network };
  },
});

// ── Lost requests are resent ──────────────────────────────────────────────────────────────────────────────────

interface Lost {
  readonly since: Micros;
  readonly server: NodeId;
  /** The event that destroyed the request. */
  readonly event: EventId;
}

interface LostRequests {
  readonly period: ProbingPeriod;
  /** The requests that the balancer accepted but no running server has, by ID. */
  readonly lost: ReadonlyMap<string, Lost>;
}

/** Records that these requests were lost at a server. A request that was already lost keeps its original time. */
function markLost(
  state: LostRequests,
  ids: readonly string[],
  server: NodeId,
  { id: event, time: since }: Pick<TraceEvent, "id" | "time">,
): LostRequests {
  const fresh = ids.filter((id) => !state.lost.has(id));
  if (fresh.length === 0) return state;
  const lost = new Map(state.lost);
  for (const id of fresh) lost.set(id, { since, server, event });
  return { ...state, lost };
}

/** Returns the IDs of the requests that a server's crash destroys. A request or response in flight survives. */
function requestsLostWith(world: World, server: NodeId): string[] {
  const inFlight = new Set(
    [...world.packets.values()].map(({ message }) => (message as Partial<Request>).id),
  );
  return (balancerOf(world)?.requests ?? [])
    .filter(
      (request) => request.server === server && !request.answered && !inFlight.has(request.id),
    )
    .map(({ id }) => id);
}

function afterCrash(
  state: LostRequests,
  event: ObservedEvent<"crash" | "error">,
  world: World,
): LostRequests {
  const { node } = event;
  // The guarantee doesn't cover requests that the balancer forgets in its own crash.
  if (node === balancerIn(world).spec.id) return { ...state, lost: new Map() };
  return isServer(world.node(node))
    ? markLost(state, requestsLostWith(world, node), node, event)
    : state;
}

/** Stops tracking a lost request once the balancer resends, answers, or refuses it. */
function afterSending(
  state: LostRequests,
  { id }: { readonly id: string },
  { node }: ObservedEvent<"send">,
  world: World,
): LostRequests {
  if (!state.lost.has(id) || node !== balancerIn(world).spec.id) return state;
  const lost = new Map(state.lost);
  lost.delete(id);
  return { ...state, lost };
}

/** A request that a crashed server lost is resent or refused in time, unless the balancer itself has crashed. */
const everyRequestAnswered = defineInvariant<LostRequests>({
  ...invariantInfo.everyRequestAnswered,
  assumes: [disksSurvive],
  start: (world) => ({ period: firstPeriod(world), lost: new Map() }),
  on: {
    crash: afterCrash,
    error: afterCrash,
    send: { Request: afterSending, Response: afterSending, Refused: afterSending },
    drop: {
      Request(state, { id }, event, world) {
        if (event.data.reason !== "crashed") return state;
        // A copy can be dropped long after the request has moved to another server or been answered.
        const request = balancerOf(world)?.requests.find((entry) => entry.id === id);
        return request?.server === event.peer && !request.answered
          ? markLost(state, [id], event.peer, event)
          : state;
      },
    },
  },
  step(state, _, world) {
    const period = updatePeriod(state.period, world);
    for (const [id, { since, server, event }] of period.able ? state.lost : []) {
      if (world.time - Math.max(since, period.since) <= detectionTime(world)) continue;
      return violated({
        ...verdicts.requestLost(server, id, since, world.time - since),
        nodes: [server],
        events: [event],
      });
    }
    return period === state.period ? state : { ...state, period };
  },
});

// ── Lost requests stop being counted ──────────────────────────────────────────────────────────────────────────

/** Returns whether a request is still at its server, or in flight to or from it. */
function exists(world: World, { id, server }: Pick<Dispatched, "id" | "server">): boolean {
  const at = queueOf(world.node(server));
  return (
    [...(at?.queue ?? []), ...(at?.served ?? [])].some((job) => job?.id === id) ||
    world.arriving().some((message) => (message as Partial<Request>).id === id)
  );
}

/** A lost request doesn't count against its server for longer than the request timeout. */
const noPhantoms = defineInvariant<null>({
  ...invariantInfo.noPhantoms,
  start: () => null,
  step(_, { node }, world) {
    const balancer = node === balancerIn(world) ? balancerOf(world) : null;
    // Only a request that has outlived the timeout can be a phantom.
    const phantom = balancer?.requests.find(
      (request) =>
        balancer.round - 1 - request.round > balancer.config.timeout && !exists(world, request),
    );
    if (phantom === undefined) return null;
    const { id, server } = phantom;
    return violated({
      ...verdicts.phantom(server, id),
      nodes: [balancerIn(world).spec.id, server],
      events: [],
    });
  },
});

/** Both time bounds depend on the balancer's probes, so they aren't checked while it can't send them on time. */
function cannotProbe(world: World): string | null {
  const { spec, status, slow } = balancerIn(world);
  return status === "up" && slow === 0 && !world.holdTimers ? null : nodeFault(world, spec.id);
}

export const balancingInvariants = [
  checkedUnless(noTrafficToTheDead, cannotProbe),
  checkedUnless(everyRequestAnswered, cannotProbe),
  checkedUnless(noPhantoms, cannotProbe),
];
