/** What a service of consistent hashing promises while nodes come and go. */
import {
  boundedCapacity,
  defineChecks,
  formatSeconds,
  HOLDS,
  outOfModel,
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
import { NODE } from "./node-state.ts";
import { keysUpTo, PLACEMENT_NAMES, samePlacement } from "./placement.ts";
import { changeIn, keysIn, nodesIn, storeOf, traveling, unsettledIn } from "./selectors.ts";

const { defineInvariant, defineMonitor } = defineChecks<typeof logEvents, HashingMessage>();

// ── No key is lost ────────────────────────────────────────────────────────────────────────────────────────────

/** What may take the last copy of a key. */
const KEY_LOSS_EVENTS: ReadonlySet<TraceEvent["type"]> = new Set([
  "persist",
  "drop",
  "restart",
  "crash",
]);

/** The keys that are on no disk and not on their way. */
function missing(world: World): readonly string[] {
  const here = new Set<string>(traveling(world));
  for (const node of nodesIn(world)) for (const key of Object.keys(storeOf(node))) here.add(key);
  return keysUpTo(keysIn(world)).filter((key) => !here.has(key));
}

/** Every key is on a disk, or on its way to one. */
export const noKeyLost = defineInvariant<null>({
  ...invariantInfo.noKeyLost,
  start: () => null,
  step(_, { node, events }, world) {
    // Disks are loaded one after the other.
    if (nodesIn(world).some(({ disk }) => disk["load"] === true)) return null;
    const cause = events.findLast(
      ({ type, node: where }) =>
        KEY_LOSS_EVENTS.has(type) &&
        (type !== "persist" || node?.spec.kind === NODE || where === null),
    );
    const lost = cause ? missing(world) : [];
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
  /** The newest version of each key that some client has been told of; of the others it is the first. */
  readonly known: ReadonlyMap<string, Acknowledged>;
  /** What was known of its key when an operation began, by the client. */
  readonly open: ReadonlyMap<NodeId, Acknowledged>;
}

const FIRST: Acknowledged = { version: 1, event: 0 };

/**
 * A client that looks a key up that is stored gets a value, and no older one than anybody knew of when the lookup began; and a write lands on the
 * newest version. Not to be answered (“moving”) is no answer.
 */
export const lookupsFind = defineInvariant<Lookups>({
  ...invariantInfo.lookupsFind,
  start: () => ({ known: new Map(), open: new Map() }),
  on: {
    call(state, { node, data: { operation } }) {
      if (operation.key === undefined) return state;
      const floor = state.known.get(operation.key) ?? FIRST;
      return { ...state, open: new Map(state.open).set(node, floor) };
    },
    return: returned,
  },
});

function returned(
  state: Lookups,
  event: ObservedEvent<"return">,
  world: World,
): Lookups | Violation {
  const { id, node: who, time, data } = event;
  const { key, f } = data.operation;
  const number = Number(key?.slice(1));
  // Nobody has stored anything under a key that is none.
  if (data.outcome !== "ok" || key === undefined || !(number >= 1 && number <= keysIn(world)))
    return state;
  const version = Number(data.data?.["version"] ?? 0);
  const floor = state.open.get(who) ?? FIRST;
  if (f === "read" ? version >= floor.version : version > floor.version)
    return version > (state.known.get(key) ?? FIRST).version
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

/** The member that came or went with a change; null when the keys were placed in another way. */
export function changedMember({
  before,
  now,
}: Change): { came: NodeId | null; went: NodeId | null } | null {
  if (before === null || !samePlacement(before, now)) return null;
  return {
    came: now.members.find((member) => !before.members.includes(member)) ?? null,
    went: before.members.find((member) => !now.members.includes(member)) ?? null,
  };
}

/** Whether the placement promises this change to be monotone: jump hash only where the last member comes or goes. */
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
  /** The epoch of the change that the finding speaks of. */
  readonly epoch: number;
  /** What one placement does is not held against the next. */
  readonly placement: string;
}

/** Told, and held against nobody. */
const notGuaranteed = (result: CheckResult, why: string): CheckResult =>
  outOfModel(result, `Nothing was guaranteed: ${why}`);

/**
 * When a node joins, keys move to it only; when one leaves, only its own keys move. (Karger et al. 1997 define it for joins.)
 * `mod` and bounded loads do not promise it, and jump hash does only for the last node.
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
    send: { Transfer: transferred },
  },
  check: ({ result }) => result,
});

function transferred(
  state: Moves,
  { change, keys }: Transfer,
  event: ObservedEvent<"send">,
): Moves {
  const { epoch, placement } = change.now;
  // What the placement before has begun goes on after another one was chosen.
  if (keys.length === 0 || placement !== state.placement || epoch < state.epoch) return state;
  const broken = state.result.verdict === "violated";
  // What was not promised is told of one change only: with the next one another begins.
  const result = broken || epoch === state.epoch ? state.result : HOLDS;
  const next = epoch === state.epoch ? state : { ...state, epoch, result };
  if (broken) return next;
  const delta = changedMember(change);
  const guaranteed = guaranteesMonotonicity(change);
  if (delta === null) return next;
  if (event.peer === delta.came || event.node === delta.went) return next;
  const text = misdirectedTransfer(event, epoch, keys.length, delta.came);
  const why =
    placement === "jump"
      ? "with jump hash, other keys stay only if the last node leaves."
      : `${PLACEMENT_NAMES[placement]} does not promise that other keys stay.`;
  return { ...next, result: guaranteed ? text : notGuaranteed(text, why) };
}

function misdirectedTransfer(
  { node: from, peer: to, cause, id }: ObservedEvent<"send">,
  epoch: number,
  keys: number,
  came: NodeId | null,
): CheckResult {
  return violated({
    ...verdicts.needlessMove(keys, from, to, came, epoch),
    nodes: [from, to],
    events: [cause, id],
  }).result;
}

// ── Load bound ────────────────────────────────────────────────────────────────────────────────────────────────

/** With bounded loads, once keys have moved no node has more than ⌈c·K/N⌉. */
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
      // The last node to settle ends a change; it is looked at once.
      if (world.node(node).spec.kind !== MEMBERSHIP || unsettledIn(world).length > 0) return state;
      const result = overloaded(world);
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
    const evidence = placement === "bounded" ? null : overload(world);
    return evidence
      ? notChecked(`${PLACEMENT_NAMES[placement]} has no bound`, evidence.expert)
      : result;
  },
});

/** Finds a node with more than ⌈c·K/N⌉ keys. */
function overload(world: World): ViolationEvidence | null {
  const { bound, members } = changeIn(world).now;
  const most = boundedCapacity(bound, keysIn(world), members.length);
  const over = nodesIn(world).find((node) => Object.keys(storeOf(node)).length > most);
  if (!over) return null;
  const { id } = over.spec;
  const count = Object.keys(storeOf(over)).length;
  return { ...verdicts.overloaded(id, count, most), nodes: [id], events: [] };
}

function overloaded(world: World): CheckResult {
  const evidence = overload(world);
  if (!evidence) return HOLDS;
  const { result } = violated(evidence);
  const { placement } = changeIn(world).now;
  return placement === "bounded"
    ? result
    : notGuaranteed(result, `${PLACEMENT_NAMES[placement]} has no bound.`);
}
