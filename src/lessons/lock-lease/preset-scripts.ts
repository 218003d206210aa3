/** The timing of a turn, and the presets' scripts that inject a fault at the right moment in one. */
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

/** The range of one-way network delays. */
export const LOW = 150 * MILLISECOND;
export const HIGH = 190 * MILLISECOND;
/** The time that the storage needs for one request. */
export const SERVICE_TIME = 60 * MILLISECOND;

/** The configuration that all clients share. */
export const STRATEGY: Omit<HolderConfig, "firstTurn"> = {
  lock: "lock",
  storage: "storage",
  pauseLow: 1_500 * MILLISECOND,
  pauseHigh: 4_000 * MILLISECOND,
  askAgain: 600 * MILLISECOND,
  lastStep: 300 * MILLISECOND,
  allowance: 0.1,
};

/** Returns the longest fault-free time from requesting the lock to the last lease check. */
export function timeToLastLeaseCheck(work: Micros): Micros {
  return STRATEGY.askAgain + 4 * HIGH + SERVICE_TIME + work;
}

/** Scheduled times are rounded up to this step, so that a preset's script doesn't change with every frame. */
const GRID = 50 * MILLISECOND;

/** Schedules a script line at least `wait` µs from now. */
function after({ time }: World, wait: Micros, line: string): string {
  return `at ${formatDuration(Math.ceil((time + wait) / GRID) * GRID)} ${line}`;
}

function parameter({ settings }: World, id: string): Micros {
  return parseDuration(settings.parameters[id] ?? "") ?? 0;
}

/** Returns whether the lock is free and no running client wants it. */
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

/** Makes a client request the lock now. */
export function requestLock(client: NodeId): string {
  return `fire ${client} nextTurn`;
}

/** Makes two clients request the lock, so that the second has to wait. */
export function requestInOrder(world: World, first: NodeId, second: NodeId): readonly string[] {
  return [requestLock(first), after(world, 400 * MILLISECOND, requestLock(second))];
}

/** Crashes the first client while it's working. */
export function crashFirstHolder(world: World, first: NodeId, second: NodeId): readonly string[] {
  return [
    ...requestInOrder(world, first, second),
    after(world, 950 * MILLISECOND, `crash ${first}`),
  ];
}

/** Returns the time by which the second client is done if it has to wait for the first lease to expire. */
function untilSecondIsDone(world: World): Micros {
  return (
    parameter(world, "lease") +
    7 * HIGH +
    2 * SERVICE_TIME +
    parameter(world, "work") +
    STRATEGY.lastStep
  );
}

/** Returns how long after requesting a free lock a client has made its last lease check. */
function timeFromRequestToLastCheck(world: World): Micros {
  return 4 * HIGH + SERVICE_TIME + parameter(world, "work") + 30 * MILLISECOND;
}

/** Pauses the first client right after its last lease check, until the second is done. */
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

/** Estimates the time of a client's last lease check. Returns null if it's writing or has no turn. */
function nextLastLeaseCheck(world: World, id: NodeId): Micros | null {
  const { status, stateName, timers, index } = world.node(id);
  if (status !== "up") return null;
  const readAndWork = 2 * HIGH + SERVICE_TIME + parameter(world, "work");
  const timer = (label: string) => timers.find((entry) => entry.label === label);
  switch (stateName) {
    case "holding.sending":
      return world.time;
    case "holding.working":
      return timer("workTime")!.time;
    case "holding.reading":
      return timer("readAgain")!.set + readAndWork;
    case "waiting": {
      const grant = [...world.packets.values()].find(
        ({ to, message, fate }) => to === index && message.type === "Grant" && fate === "arrives",
      );
      return grant === undefined ? null : grant.arrives + readAndWork;
    }
    default:
      return null;
  }
}

/** Returns the next client to check its lease and the time until it has done so, or null if there is none. */
function nextToCheckLease(world: World): { readonly id: NodeId; readonly wait: Micros } | null {
  for (const id of holdersIn(world)) {
    const checkTime = nextLastLeaseCheck(world, id);
    if (checkTime !== null)
      return { id, wait: checkTime === world.time ? 0 : checkTime - world.time + 30 * MILLISECOND };
  }
  return null;
}

/**
 * Pauses the holder after its last lease check until another client is done. Starts two turns if the system is idle.
 */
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

/** Crashes the holder. Starts two turns first if the system is idle. */
export function holderDies(world: World): readonly string[] {
  const holder = serviceOf(world)?.lease?.client;
  if (holder !== undefined && believesItHoldsLock(world.node(holder).stateName))
    return [`crash ${holder}`];
  return isQuiet(world) && areUp(world) ? crashFirstHolder(world, "alice", "bob") : [];
}

/** Slows the link to the storage after `from` µs, so that a write arrives after another client's turn. */
function slowStorageLink(world: World, id: NodeId, from: Micros): readonly string[] {
  const long = formatDuration(untilSecondIsDone(world));
  const usual = `${formatDuration(LOW)}..${formatDuration(HIGH)}`;
  return [
    after(world, from, `latency ${id}>storage ${long}`),
    after(world, from + STRATEGY.lastStep + 150 * MILLISECOND, `latency ${id}>storage ${usual}`),
  ];
}

/** Stalls the link to the storage after `from` µs, until another client is done. */
function stallStorageLink(world: World, id: NodeId, from: Micros): readonly string[] {
  return [
    after(world, from, `stall ${id}-storage`),
    after(world, from + untilSecondIsDone(world), `heal ${id}-storage`),
  ];
}

/** Delays the holder's write with the given fault. Starts two turns if the system is idle. */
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

/** Restarts the service while one client holds the lock and another is waiting. */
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
