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
interface Watch {
  readonly since: Micros;
  readonly rate: number;
  readonly able: boolean;
  readonly checks: boolean;
}

function startWatch(world: World): Watch {
  return { since: 0, rate: balancerIn(world).clock.rate, able: true, checks: true };
}

/**
 * Updates the watch after a step, and returns the same object if nothing changed. Turning health checks off doesn't
 * excuse a violation, but turning them back on restarts the detection time.
 */
function watching(watch: Watch, world: World): Watch {
  const { status, slow, busyUntil, clock } = balancerIn(world);
  const able = status === "up" && slow === 0 && busyUntil <= world.time && !world.holdTimers;
  const checks = world.settings.rules[HEALTH_CHECK] !== false;
  const { rate } = clock;
  if (able === watch.able && checks === watch.checks && rate === watch.rate) return watch;
  const restarts = rate !== watch.rate || (able && !watch.able) || (checks && !watch.checks);
  return { since: restarts ? world.time : watch.since, rate, able, checks };
}

// ── No traffic to dead servers────────────────────────────────────────────────────────────────────────────────

interface Dead {
  readonly since: Micros;
  /** The event that made the server unreachable. */
  readonly event: EventId;
}

interface Targets {
  readonly watch: Watch;
  /** Servers that are down, paused or cut off. */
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
const noTrafficToTheDead = defineInvariant<Targets>({
  ...invariantInfo.noTrafficToTheDead,
  start: (world) => ({ watch: startWatch(world), dead: new Map(), network: world.network }),
  on: {
    send: {
      Request(targets, _, { id, time, node, peer }, world) {
        const dead = targets.dead.get(peer);
        const { able, since } = targets.watch;
        const bound = detectionTime(world);
        if (!dead || !able || time - Math.max(dead.since, since) <= bound) return targets;
        return violated({
          ...verdicts.sentToTheDead(peer, time - dead.since, time, bound),
          nodes: [node, peer],
          events: [dead.event, id],
        });
      },
    },
  },
  step(targets, { events }, world) {
    const { network, time } = world;
    const watch = watching(targets.watch, world);
    const change = events.find(({ type }) => CHANGES.has(type));
    if (change === undefined && network === targets.network)
      return watch === targets.watch ? targets : { ...targets, watch };
    const dead = serversIn(world)
      .filter((server) => isDead(world, server))
      .map(({ spec: { id } }): [NodeId, Dead] => {
        return [id, targets.dead.get(id) ?? { since: time, event: change?.id ?? 0 }];
      });
    return { watch, dead: new Map(dead), network };
  },
});

// ── Lost requests are resent ──────────────────────────────────────────────────────────────────────────────────

interface Lost {
  readonly since: Micros;
  readonly server: NodeId;
  /** The event that destroyed the request. */
  readonly event: EventId;
}

interface Answers {
  readonly watch: Watch;
  /** The requests that the balancer accepted but no running server has, by ID. */
  readonly lost: ReadonlyMap<string, Lost>;
}

/** Records that these requests were lost at a server. A request that was already lost keeps its original time. */
function lose(
  answers: Answers,
  ids: readonly string[],
  server: NodeId,
  { id: event, time: since }: Pick<TraceEvent, "id" | "time">,
): Answers {
  const fresh = ids.filter((id) => !answers.lost.has(id));
  if (fresh.length === 0) return answers;
  const lost = new Map(answers.lost);
  for (const id of fresh) lost.set(id, { since, server, event });
  return { ...answers, lost };
}

/** Returns the IDs of the requests that a server's crash destroys. A request or response in flight survives. */
function requestsLostWith(world: World, server: NodeId): string[] {
  const traveling = new Set(
    [...world.packets.values()].map(({ message }) => (message as Partial<Request>).id),
  );
  return (balancerOf(world)?.requests ?? [])
    .filter(
      (request) => request.server === server && !request.answered && !traveling.has(request.id),
    )
    .map(({ id }) => id);
}

function afterCrash(
  answers: Answers,
  event: ObservedEvent<"crash" | "error">,
  world: World,
): Answers {
  const { node } = event;
  // The guarantee doesn't cover requests that the balancer forgets in its own crash.
  if (node === balancerIn(world).spec.id) return { ...answers, lost: new Map() };
  return isServer(world.node(node))
    ? lose(answers, requestsLostWith(world, node), node, event)
    : answers;
}

/** Stops tracking a lost request once the balancer resends, answers, or refuses it. */
function afterSending(
  answers: Answers,
  { id }: { readonly id: string },
  { node }: ObservedEvent<"send">,
  world: World,
): Answers {
  if (!answers.lost.has(id) || node !== balancerIn(world).spec.id) return answers;
  const lost = new Map(answers.lost);
  lost.delete(id);
  return { ...answers, lost };
}

/** A request that a crashed server lost is resent or refused in time, unless the balancer itself has crashed. */
const everyRequestAnswered = defineInvariant<Answers>({
  ...invariantInfo.everyRequestAnswered,
  assumes: [disksSurvive],
  start: (world) => ({ watch: startWatch(world), lost: new Map() }),
  on: {
    crash: afterCrash,
    error: afterCrash,
    send: { Request: afterSending, Response: afterSending, Refused: afterSending },
    drop: {
      Request(answers, { id }, event, world) {
        if (event.data.reason !== "crashed") return answers;
        // A copy can be dropped long after the request has moved to another server or been answered.
        const request = balancerOf(world)?.requests.find((entry) => entry.id === id);
        return request?.server === event.peer && !request.answered
          ? lose(answers, [id], event.peer, event)
          : answers;
      },
    },
  },
  step(answers, _, world) {
    const watch = watching(answers.watch, world);
    for (const [id, { since, server, event }] of watch.able ? answers.lost : []) {
      if (world.time - Math.max(since, watch.since) <= detectionTime(world)) continue;
      return violated({
        ...verdicts.requestLost(server, id, since, world.time - since),
        nodes: [server],
        events: [event],
      });
    }
    return watch === answers.watch ? answers : { ...answers, watch };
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
