/** Times of a turn, and what may go wrong in one, as lines of script. */
import {
  formatDuration,
  MILLISECOND,
  parseDuration,
  type Micros,
  type NodeId,
  type World,
} from "#sdk";
import type { HolderConfig } from "../../protocols/lease-lock/holder-state.ts";
import {
  believesItHoldsLock,
  holdersIn,
  lockNode,
  serviceOf,
} from "../../protocols/lease-lock/selectors.ts";

/** One-way delays. */
export const LOW = 150 * MILLISECOND;
export const HIGH = 190 * MILLISECOND;
/** What the storage takes for a request. */
export const SERVICE_TIME = 60 * MILLISECOND;

/** What all clients have in common. */
export const STRATEGY: Omit<HolderConfig, "firstTurn"> = {
  lock: "lock",
  storage: "storage",
  pauseLow: 1_500 * MILLISECOND,
  pauseHigh: 4_000 * MILLISECOND,
  askAgain: 600 * MILLISECOND,
  lastStep: 300 * MILLISECOND,
  allowance: 0.1,
};

/** From asking for the lock until the last look at the clock, when all goes slowly but well. */
export function timeToLastLeaseCheck(work: Micros): Micros {
  return STRATEGY.askAgain + 4 * HIGH + SERVICE_TIME + work;
}

/** What is offered while time passes stands still for so long. */
const GRID = 50 * MILLISECOND;

/** A line so long from now, or a little later. */
function after({ time }: World, wait: Micros, line: string): string {
  return `at ${formatDuration(Math.ceil((time + wait) / GRID) * GRID)} ${line}`;
}

function parameter({ settings }: World, id: string): Micros {
  return parseDuration(settings.parameters[id] ?? "") ?? 0;
}

/** Whether the lock is free and nobody who is up wants it. */
export function isQuiet(world: World): boolean {
  return (
    lockNode(world).status === "up" &&
    serviceOf(world)?.lease === null &&
    holdersIn(world).every((id) => {
      const { status, stateName } = world.node(id);
      return status === "crashed" || (status === "up" && stateName === "idle");
    })
  );
}

/** This client wants the lock now. */
export function requestLock(client: NodeId): string {
  return `fire ${client} nextTurn`;
}

/** The first wants the lock, and a little later the second: it waits. */
export function requestInOrder(world: World, first: NodeId, second: NodeId): readonly string[] {
  return [requestLock(first), after(world, 400 * MILLISECOND, requestLock(second))];
}

/** The first dies while it works. */
export function crashFirstHolder(world: World, first: NodeId, second: NodeId): readonly string[] {
  return [
    ...requestInOrder(world, first, second),
    after(world, 950 * MILLISECOND, `crash ${first}`),
  ];
}

/** When the second one’s turn is over for certain, if the first one’s lease had to end for it. */
function untilSecondIsDone(world: World): Micros {
  return (
    parameter(world, "lease") +
    7 * HIGH +
    2 * SERVICE_TIME +
    parameter(world, "work") +
    STRATEGY.lastStep
  );
}

/** How long after it wants a lock that is free a client has looked at its clock for the last time. */
function timeFromRequestToLastCheck(world: World): Micros {
  return 4 * HIGH + SERVICE_TIME + parameter(world, "work") + 30 * MILLISECOND;
}

/** The first stands still right after its last look at the clock, until the second has had its turn. */
export function pauseAfterLeaseCheck(
  world: World,
  first: NodeId,
  second: NodeId,
): readonly string[] {
  return [
    ...requestInOrder(world, first, second),
    after(world, timeFromRequestToLastCheck(world), `pause ${first}`),
    after(world, untilSecondIsDone(world), `resume ${first}`),
  ];
}

/** When this client will have looked at its clock for the last time before it writes, as far as can be told; null where it has, or has no turn. */
function nextLastLeaseCheck(world: World, id: NodeId): Micros | null {
  const { status, stateName, timers, index } = world.node(id);
  if (status !== "up") return null;
  const metricValue = 2 * HIGH + SERVICE_TIME + parameter(world, "work");
  const timer = (label: string) => timers.find((entry) => entry.label === label);
  switch (stateName) {
    case "holding.sending":
      return world.time;
    case "holding.working":
      return timer("workTime")!.time;
    case "holding.reading":
      return timer("readAgain")!.set + metricValue;
    case "waiting": {
      const grant = [...world.packets.values()].find(
        ({ to, message, fate }) => to === index && message.type === "Grant" && fate === "arrives",
      );
      return grant === undefined ? null : grant.arrives + metricValue;
    }
    default:
      return null;
  }
}

/** Whose turn it is, and how long from now on its last look at the clock is over; null when nobody’s is. */
function nextToCheckLease(world: World): { readonly id: NodeId; readonly wait: Micros } | null {
  for (const id of holdersIn(world)) {
    const checkTime = nextLastLeaseCheck(world, id);
    if (checkTime !== null)
      return { id, wait: checkTime === world.time ? 0 : checkTime - world.time + 30 * MILLISECOND };
  }
  return null;
}

/** Whose turn it is stands still right after its last look at the clock, until somebody else has had a turn. While all is quiet, two begin. */
export function holderPauses(world: World): readonly string[] {
  const next = nextToCheckLease(world);
  if (next === null)
    return isQuiet(world) && areUp(world) ? pauseAfterLeaseCheck(world, "alice", "bob") : [];
  const { id, wait } = next;
  return [
    wait === 0 ? `pause ${id}` : after(world, wait, `pause ${id}`),
    after(world, wait + untilSecondIsDone(world), `resume ${id}`),
  ];
}

/** Who has the lock by the service’s books dies. Else two take turns, and the first dies. */
export function holderDies(world: World): readonly string[] {
  const holder = serviceOf(world)?.lease?.client;
  if (holder !== undefined && believesItHoldsLock(world.node(holder).stateName))
    return [`crash ${holder}`];
  return isQuiet(world) && areUp(world) ? crashFirstHolder(world, "alice", "bob") : [];
}

/** The way to the storage takes so long, from `from` on, that a write arrives after somebody else’s turn. */
function slowStorageLink(world: World, id: NodeId, from: Micros): readonly string[] {
  const long = formatDuration(untilSecondIsDone(world));
  const usual = `${formatDuration(LOW)}..${formatDuration(HIGH)}`;
  return [
    after(world, from, `latency ${id}>storage ${long}`),
    after(world, from + STRATEGY.lastStep + 150 * MILLISECOND, `latency ${id}>storage ${usual}`),
  ];
}

/** The link to the storage stalls, from `from` on, until somebody else has had a turn. */
function stallStorageLink(world: World, id: NodeId, from: Micros): readonly string[] {
  return [
    after(world, from, `stall ${id}-storage`),
    after(world, from + untilSecondIsDone(world), `heal ${id}-storage`),
  ];
}

/** The write of whose turn it is comes late, by such a way. While all is quiet, two begin. */
function lateBy(way: typeof slowStorageLink): (world: World) => readonly string[] {
  return (world) => {
    const next = nextToCheckLease(world);
    if (next !== null) return way(world, next.id, next.wait);
    if (!isQuiet(world) || !areUp(world)) return [];
    return [
      ...requestInOrder(world, "alice", "bob"),
      ...way(world, "alice", timeFromRequestToLastCheck(world)),
    ];
  };
}

export const writeIsLate = lateBy(slowStorageLink);
export const writeStalls = lateBy(stallStorageLink);

/** The service restarts while the lock is lent, and somebody else wants it. */
export function serviceRestarts(world: World): readonly string[] {
  if (lockNode(world).status !== "up") return [];
  const begin = isQuiet(world) && areUp(world) ? requestInOrder(world, "alice", "bob") : [];
  const wait = begin.length > 0 ? 900 * MILLISECOND : 0;
  return [
    ...begin,
    after(world, wait, "crash lock"),
    after(world, wait + 300 * MILLISECOND, "restart lock"),
  ];
}

function areUp(world: World): boolean {
  return ["alice", "bob"].every((id) => world.node(id).status === "up");
}
