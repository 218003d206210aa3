/** The guarantees that hold while nodes join and leave. */
import {
  boundedCapacity,
  defineChecks,
  formatSeconds,
  HOLDS,
  notGuaranteed,
  violated,
  notChecked,
  type CheckResult,
  type EventId,
  type ObservedEvent,
  type NodeId,
  type Settings,
  type TraceEvent,
  type Violation,
  type World,
  type ViolationEvidence,
} from "#sdk";
import { invariantInfo, verdicts, type logEvents } from "./text.ts";
import { MEMBERSHIP } from "./membership.ts";
import type { Change, HashingMessage, Transfer } from "./messages.ts";
import { NODE } from "./state.ts";
import { keysUpTo, PLACEMENT_NAMES, samePlacement } from "./placement.ts";
import { changeIn, keysIn, nodesIn, storeOf, traveling, unsettledIn } from "./selectors.ts";

const { defineInvariant, defineMonitor } = defineChecks<typeof logEvents, HashingMessage>();

// ── No key is lost ────────────────────────────────────────────────────────────────────────────────────────────

/** The events that can destroy a key's last copy. */
const KEY_LOSS_EVENTS: ReadonlySet<TraceEvent["type"]> = new Set([
  "persist",
  "drop",
  "restart",
  "crash",
]);

/** Returns the keys that are neither on a disk nor in flight. */
function lostKeys(world: World): readonly string[] {
  const present = new Set<string>(traveling(world));
  for (const node of nodesIn(world)) for (const key of Object.keys(storeOf(node))) present.add(key);
  return keysUpTo(keysIn(world)).filter((key) => !present.has(key));
}

/** Every key is on a disk or in flight. */
export const noKeyLost = defineInvariant<null>({
  ...invariantInfo.noKeyLost,
  start: () => null,
  step(_, { node, events }, world) {
    // The nodes load their disks one at a time, so wait for the last one.
    if (nodesIn(world).some(({ disk }) => disk["load"] === true)) return null;
    const cause = events.findLast(
      ({ type, node: where }) =>
        KEY_LOSS_EVENTS.has(type) &&
        (type !== "persist" || node?.spec.kind === NODE || where === null),
    );
    const lost = cause ? lostKeys(world) : [];
    if (!cause || lost.length === 0) return null;
    const names = lost.slice(0, 3).join(", ");
    return violated({
      ...verdicts.keysLost(lost.length, names, world.time),
      nodes: [cause.node, cause.peer].filter((id) => id !== null),
      events: [cause.cause, cause.id],
    });
  },
});

// ── A lookup finds what was stored ────────────────────────────────────────────────────────────────────────────

interface Acknowledged {
  readonly version: number;
  readonly event: EventId;
}

interface Lookups {
  /** The newest version of each key that any client has seen. Other keys are at version 1. */
  readonly known: ReadonlyMap<string, Acknowledged>;
  /** For each client, the newest version of its key that was known when its operation began. */
  readonly open: ReadonlyMap<NodeId, Acknowledged>;
}

const INITIAL_VERSION: Acknowledged = { version: 1, event: 0 };

/**
 * A read of a stored key returns a version at least as new as any that a client had seen when the read began, and a write
 * applies to the newest version. A `Moving` reply doesn't count as a result.
 */
export const lookupsFind = defineInvariant<Lookups>({
  ...invariantInfo.lookupsFind,
  start: () => ({ known: new Map(), open: new Map() }),
  on: {
    call(state, { node, data: { operation } }) {
      if (operation.key === undefined) return state;
      const floor = state.known.get(operation.key) ?? INITIAL_VERSION;
      return { ...state, open: new Map(state.open).set(node, floor) };
    },
    return: checkLookup,
  },
});

function checkLookup(
  state: Lookups,
  event: ObservedEvent<"return">,
  world: World,
): Lookups | Violation {
  const { id, node: who, time, data } = event;
  const { key, f } = data.operation;
  const number = Number(key?.slice(1));
  // Ignore keys that aren't in the data set.
  if (data.outcome !== "ok" || key === undefined || !(number >= 1 && number <= keysIn(world)))
    return state;
  const version = Number(data.data?.["version"] ?? 0);
  const floor = state.open.get(who) ?? INITIAL_VERSION;
  if (f === "read" ? version >= floor.version : version > floor.version)
    return version > (state.known.get(key) ?? INITIAL_VERSION).version
      ? { ...state, known: new Map(state.known).set(key, { version, event: id }) }
      : state;
  const at = formatSeconds(time);
  const isThere = nodesIn(world).some(
    (node) => (storeOf(node)[key]?.version ?? 0) >= floor.version,
  );
  return violated({
    ...(f === "write"
      ? verdicts.wroteElsewhere(who, key, at, version, floor.version)
      : version === 0
        ? verdicts.keyNotFound(who, key, isThere, at, floor.version)
        : verdicts.staleRead(who, key, version, at, floor.version)),
    nodes: [who],
    events: [floor.event, data.call, id],
  });
}

// ── Monotonicity ──────────────────────────────────────────────────────────────────────────────────────────────

/** Returns the member that joined or left, or null if the change switched placements. */
export function changedMember({
  before,
  now,
}: Change): { joined: NodeId | null; left: NodeId | null } | null {
  if (before === null || !samePlacement(before, now)) return null;
  return {
    joined: now.members.find((member) => !before.members.includes(member)) ?? null,
    left: before.members.find((member) => !now.members.includes(member)) ?? null,
  };
}

/** Returns whether the placement guarantees that this change is monotone. Jump hash does so only for the last member. */
export function guaranteesMonotonicity({ before, now }: Change): boolean {
  switch (now.placement) {
    case "mod":
    case "bounded":
      return false;
    case "jump":
      return isPrefix(now.members, before!.members) || isPrefix(before!.members, now.members);
    default:
      return true;
  }
}

function isPrefix(a: readonly NodeId[], b: readonly NodeId[]): boolean {
  return a.every((member, i) => member === b[i]);
}

function placementIn({ parameters }: Settings): string {
  return parameters["placement"] ?? "";
}

interface Moves {
  readonly result: CheckResult;
  /** The epoch of the change that the result describes. */
  readonly epoch: number;
  /** The placement that the result describes. Switching placements resets the result. */
  readonly placement: string;
}

/**
 * When a node joins, keys move only to it, and when a node leaves, only its keys move. Karger et al. (1997) define this for
 * joins. Mod N and bounded loads don't guarantee it, and jump hash guarantees it only for the last node.
 */
export const monotone = defineMonitor<Moves>({
  ...invariantInfo.monotone,
  guaranteed: ({ parameters }) =>
    parameters["placement"] !== "mod" && parameters["placement"] !== "bounded",
  start: ({ settings }) => ({ placement: placementIn(settings), result: HOLDS, epoch: 0 }),
  on: {
    intervention(state, _, { settings }) {
      const placement = placementIn(settings);
      return placement === state.placement ? state : { ...state, placement, result: HOLDS };
    },
    send: { Transfer: checkTransfer },
  },
  check: ({ result }) => result,
});

function checkTransfer(
  state: Moves,
  { change, keys }: Transfer,
  event: ObservedEvent<"send">,
): Moves {
  const { epoch, placement } = change.now;
  // Transfers from the previous placement can continue after the user switches.
  if (keys.length === 0 || placement !== state.placement || epoch < state.epoch) return state;
  const broken = state.result.verdict === "violated" && state.result.guaranteed !== false;
  // A result that wasn't guaranteed lasts only until the next change.
  const result = broken || epoch === state.epoch ? state.result : HOLDS;
  const next = epoch === state.epoch ? state : { ...state, epoch, result };
  if (broken) return next;
  const delta = changedMember(change);
  const guaranteed = guaranteesMonotonicity(change);
  if (delta === null) return next;
  if (event.peer === delta.joined || event.node === delta.left) return next;
  const evidence = misdirectedTransfer(event, epoch, keys.length, delta.joined);
  const why =
    placement === "jump"
      ? "with jump hash, other keys stay only if the last server leaves"
      : `${PLACEMENT_NAMES[placement]} can move keys between existing servers`;
  return { ...next, result: guaranteed ? violated(evidence).result : notGuaranteed(evidence, why) };
}

function misdirectedTransfer(
  { node: from, peer: to, cause, id }: ObservedEvent<"send">,
  epoch: number,
  keys: number,
  joined: NodeId | null,
): ViolationEvidence {
  return {
    ...verdicts.needlessMove(keys, from, to, joined, epoch),
    nodes: [from, to],
    events: [cause, id],
  };
}

// ── Load bound ────────────────────────────────────────────────────────────────────────────────────────────────

/** With bounded loads, no node has more than ⌈c·K/N⌉ keys once a change has settled. */
export const loadBound = defineMonitor<Pick<Moves, "placement" | "result">>({
  ...invariantInfo.loadBound,
  guaranteed: ({ parameters }) => parameters["placement"] === "bounded",
  start: ({ settings }) => ({ placement: placementIn(settings), result: HOLDS }),
  on: {
    intervention: (state, _, { settings }) => {
      const placement = placementIn(settings);
      return placement === state.placement ? state : { placement, result: HOLDS };
    },
    stateName(state, { node }, world) {
      // Check once per change, when the last node settles.
      if (world.node(node).spec.kind !== MEMBERSHIP || unsettledIn(world).length > 0) return state;
      const result = checkLoad(world);
      return result === state.result ? state : { ...state, result };
    },
  },
  // The check reads the disks, so it has to run again after every write to one.
  step: (state, { events }) =>
    events.some(({ type }) => type === "persist") ? { ...state } : state,
  check({ result }, world) {
    if (result.verdict !== "holds") return result;
    if (!changeIn(world)) return notChecked("the membership service hasn’t started");
    if (unsettledIn(world).length > 0) return notChecked("keys are still moving");
    const { placement } = changeIn(world).now;
    const evidence = placement === "bounded" ? null : findOverload(world);
    return evidence
      ? notChecked(`${PLACEMENT_NAMES[placement]} has no bound`, evidence.expert)
      : result;
  },
});

/** Finds a node with more than ⌈c·K/N⌉ keys. */
function findOverload(world: World): ViolationEvidence | null {
  const { bound, members } = changeIn(world).now;
  const most = boundedCapacity(bound, keysIn(world), members.length);
  const over = nodesIn(world).find((node) => Object.keys(storeOf(node)).length > most);
  if (!over) return null;
  const { id } = over.spec;
  const count = Object.keys(storeOf(over)).length;
  return { ...verdicts.overloaded(id, count, most), nodes: [id], events: [] };
}

function checkLoad(world: World): CheckResult {
  const evidence = findOverload(world);
  if (!evidence) return HOLDS;
  const { placement } = changeIn(world).now;
  return placement === "bounded"
    ? violated(evidence).result
    : notGuaranteed(evidence, `${PLACEMENT_NAMES[placement]} has no bound`);
}
