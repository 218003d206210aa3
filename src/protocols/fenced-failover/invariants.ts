/**
 * The guarantees of fenced failover. Several servers can act as the primary, but only one at a time changes the
 * disk, and no acknowledged write is lost.
 */
import {
  defineChecks,
  disksSurvive,
  violated,
  type EventId,
  type Monitor,
  type NodeId,
  type World,
} from "#sdk";
import { invariantInfo, verdicts, type logEvents, type Served } from "./text.ts";
import type { Epoch } from "./messages.ts";
import { blocksOf } from "./selectors.ts";

const { defineInvariant } = defineChecks<typeof logEvents>();

// ── One effective primary ─────────────────────────────────────────────────────────────────────────────────────

/** A claim or write that the disk accepted. */
interface Taken {
  readonly by: NodeId;
  readonly epoch: Epoch;
  readonly event: EventId;
}

interface Effects {
  /** The first server to write in each epoch. */
  readonly writers: ReadonlyMap<Epoch, Taken>;
  /** The claim with the highest epoch. */
  readonly newest: Taken | null;
}

function afterWrite(state: Effects, served: Served, { id }: { readonly id: EventId }) {
  const { writers, newest } = state;
  const { by, epoch } = served;
  const earlier = writers.get(epoch);
  if (earlier && earlier.by !== by)
    return violated({
      ...verdicts.twoInOneEpoch(earlier.by, by, epoch),
      nodes: [earlier.by, by],
      events: [earlier.event, id],
    });
  if (newest && epoch < newest.epoch)
    return violated({
      ...verdicts.oldEpochWrites(newest, by, epoch),
      nodes: [newest.by, by],
      events: [newest.event, id],
    });
  return earlier
    ? state
    : { ...state, writers: new Map(writers).set(epoch, { by, epoch, event: id }) };
}

const oneEffectivePrimary = defineInvariant<Effects>({
  ...invariantInfo.oneEffectivePrimary,
  assumes: [disksSurvive],
  start: () => ({ writers: new Map(), newest: null }),
  on: {
    log: {
      claimed: (state, { by, epoch }, { id }) =>
        epoch > (state.newest?.epoch ?? 0) ? { ...state, newest: { by, epoch, event: id } } : state,
      stored: afterWrite,
      overwrote: afterWrite,
    },
  },
});

// ── No acknowledged write is lost ─────────────────────────────────────────────────────────────────────────────

/** A write whose client received an acknowledgment. */
interface Acknowledged {
  readonly client: NodeId;
  readonly op: number;
  readonly key: string;
  readonly value: unknown;
  readonly event: EventId;
}

/** Returns a violation if one of these writes isn't on the disk, or null. `cause` is the event that may have removed it. */
function lossAmong(writes: readonly Acknowledged[], cause: EventId, world: World) {
  const stored = new Set(blocksOf(world).map((entry) => entry && `${entry.client} ${entry.op}`));
  const lost = writes.find(({ client, op }) => !stored.has(`${client} ${op}`));
  if (!lost) return null;
  const { client, op, key, value, event } = lost;
  return violated({
    ...verdicts.overwritten(client, key, value),
    nodes: [client],
    events: [event, cause],
    wrongAnswers: [{ client, op, note: "lost" }],
  });
}

/** Remembers every acknowledged write, as the disk does, because a deposed primary can overwrite a block of any age. */
const noAcknowledgedWriteLost = defineInvariant<readonly Acknowledged[]>({
  ...invariantInfo.noAcknowledgedWriteLost,
  assumes: [disksSurvive],
  start: () => [],
  on: {
    return(writes, { id, node, data, cause }, world) {
      const { op, outcome, operation } = data;
      if (outcome !== "ok" || operation.f !== "write") return writes;
      const { key = "", value } = operation;
      const write = { client: node, op, key, value, event: id };
      return lossAmong([write], cause, world) ?? [...writes, write];
    },
    restart: (writes, { id }, world) => lossAmong(writes, id, world) ?? writes,
    log: { overwrote: (writes, _, { cause }, world) => lossAmong(writes, cause, world) ?? writes },
  },
});

export const failoverInvariants: readonly Monitor[] = [
  oneEffectivePrimary,
  noAcknowledgedWriteLost,
];
