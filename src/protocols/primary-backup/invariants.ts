/**
 * The guarantees of primary-backup replication: a failover loses no acknowledged write, and each epoch has one
 * primary (a weaker form of Pb1 in Budhiraja et al. 1993).
 */
import {
  assuming,
  firstEventId,
  defineChecks,
  disksSurvive,
  HOLDS,
  violated,
  type CheckResult,
  type ClientReply,
  type EventId,
  type Monitor,
  type NodeId,
  type StepView,
  type World,
} from "#sdk";
import { invariantInfo, verdicts } from "./text.ts";
import type { Epoch } from "./messages.ts";
import { isKept, logOf, newPrimary, SERVER, type Present } from "./selectors.ts";

// ── Acknowledged writes ────────────────────────────────────────────────────────────────────────────────────────

/** A write whose client received an acknowledgment. */
export interface Acknowledged {
  readonly client: NodeId;
  readonly op: number;
  readonly key: string;
  readonly value: unknown;
  /** Its `return` event. */
  readonly event: EventId;
  readonly at: number;
  /** True if the settings at the time guaranteed that the write would survive. */
  readonly kept: boolean;
}

/** Tracks acknowledged writes and which of them the current primary lacks. */
export interface Acknowledgements {
  /** The primary of the highest epoch so far. */
  readonly present: Present | null;
  /** The replies, as `client op`, that were sent under settings that guarantee durability. */
  readonly guaranteed: ReadonlySet<string>;
  /** Every acknowledged write that isn't lost. Like the log, this list is never trimmed. */
  readonly writes: readonly Acknowledged[];
  /** The writes that this step found to be lost. They're no longer in `writes`. */
  readonly lost: readonly Acknowledged[];
}

/** How many replies `guaranteed` remembers. Each one matters only until it reaches its client. */
const REMEMBERED = 256;

export const NOTHING_YET: Acknowledgements = {
  present: null,
  guaranteed: new Set(),
  writes: [],
  lost: [],
};

function nameOf({ client, op }: Pick<Acknowledged, "client" | "op">): string {
  return `${client} ${op}`;
}

/**
 * Updates the acknowledged writes after a step. A write is lost if the newest primary lacks it, either when that
 * primary takes over or when an older primary acknowledges the write.
 */
export function afterStep(
  before: Acknowledgements,
  step: StepView,
  world: World,
): Acknowledgements {
  const { node, events } = step;
  let next = before.lost.length === 0 ? before : { ...before, lost: [] };
  if (node?.spec.kind === SERVER && isKept(world.settings))
    for (const event of events) {
      if (event.type !== "send" || event.data.message.type !== "ClientReply") continue;
      const { ok, op } = event.data.message as ClientReply;
      const name = nameOf({ client: event.peer!, op });
      if (ok && !next.guaranteed.has(name))
        next = { ...next, guaranteed: new Set([...next.guaranteed, name].slice(-REMEMBERED)) };
    }
  const primary = newPrimary(step);
  if (primary && primary.epoch > (next.present?.epoch ?? 0))
    next = checked({ ...next, present: primary }, world);
  // A primary that restarts in its own epoch may have lost its disk.
  else if (primary && primary.epoch === next.present?.epoch) next = checked(next, world);
  for (const event of events) {
    if (event.type !== "return" || event.data.outcome !== "ok") continue;
    const { op, operation } = event.data;
    if (operation.f !== "write") continue;
    const { key = "", value } = operation;
    const by = { client: event.node!, op };
    const write: Acknowledged = {
      ...by,
      key,
      value,
      event: event.id,
      at: event.time,
      kept: next.guaranteed.has(nameOf(by)),
    };
    next = checked({ ...next, writes: [...next.writes, write] }, world);
  }
  return next;
}

/** Moves the writes that the current primary lacks to `lost`. */
function checked(state: Acknowledgements, world: World): Acknowledgements {
  const { present, writes } = state;
  if (present === null) return state;
  const held = new Set(logOf(world.node(present.id)).map(nameOf));
  const lost = writes.filter((write) => !held.has(nameOf(write)));
  return lost.length === 0
    ? state
    : { ...state, lost, writes: writes.filter((write) => held.has(nameOf(write))) };
}

// ── No acknowledged write is lost ─────────────────────────────────────────────────────────────────────────────

interface Kept {
  readonly acknowledgements: Acknowledgements;
  readonly result: CheckResult;
}

const noAcknowledgedWriteLost: Monitor<Kept> = {
  ...invariantInfo.noAcknowledgedWriteLost,
  guaranteed: isKept,
  start: () => ({ acknowledgements: NOTHING_YET, result: HOLDS }),
  observe(state, step, world) {
    const acknowledgements = afterStep(state.acknowledgements, step, world);
    const next =
      acknowledgements === state.acknowledgements ? state : { ...state, acknowledgements };
    const { lost, present } = acknowledgements;
    // The settings under which a write was acknowledged decide whether its loss counts against the protocol.
    const found = lost.find(({ kept }) => kept) ?? (next.result === HOLDS ? lost[0] : undefined);
    if (lost.length === 0 || present === null) return next;
    const wrongAnswers = [
      ...(next.result.wrongAnswers ?? []),
      ...lost.map(({ client, op }) => ({ client, op, note: "lost" })),
    ].slice(-REMEMBERED);
    // Later losses are shown at their clients, but the verdict keeps describing the first one.
    if (!found || next.result.guaranteed === true)
      return { ...next, result: { ...next.result, wrongAnswers } };
    const { client, key, value, event, kept } = found;
    const result: CheckResult = {
      verdict: "violated",
      guaranteed: kept,
      ...verdicts.writeLost(client, key, value, present),
      nodes: [client, present.id],
      events: [event, step.events[0]?.id ?? event],
      wrongAnswers,
    };
    return { ...next, result };
  },
  check: (state) => state.result,
};

// ── One primary per epoch ─────────────────────────────────────────────────────────────────────────────────────

/** The first primary of each epoch. */
type Primaries = ReadonlyMap<Epoch, { readonly id: NodeId; readonly event: EventId }>;

const onePrimary = defineChecks().defineInvariant<Primaries>({
  ...invariantInfo.onePrimary,
  assumes: [disksSurvive],
  start: () => new Map(),
  step(primaries, step) {
    const primary = newPrimary(step);
    if (!primary) return primaries;
    const { id, epoch } = primary;
    const other = primaries.get(epoch);
    if (!other) return new Map(primaries).set(epoch, { id, event: firstEventId(step) });
    if (other.id === id) return primaries;
    return violated({
      ...verdicts.twoPrimaries(other.id, id, epoch),
      nodes: [other.id, id],
      events: [other.event, firstEventId(step)],
    });
  },
});

export const replicationInvariants: readonly Monitor[] = [
  assuming(noAcknowledgedWriteLost, disksSurvive),
  onePrimary,
];
