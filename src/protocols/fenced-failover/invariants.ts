/**
 * What fenced failover promises: of all servers that believe to be primary at most one changes anything, and no acknowledged write is
 * lost. What believes and what takes effect are two things: the disk alone tells the second.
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

/** Something that the disk took from a server. */
interface Taken {
  readonly by: NodeId;
  readonly epoch: Epoch;
  readonly event: EventId;
}

interface Effects {
  /** Whose writes took effect first in each epoch. */
  readonly writers: ReadonlyMap<Epoch, Taken>;
  /** The newest epoch that anybody has claimed. */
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

/** A write that its client was told is done. */
interface Acknowledged {
  readonly client: NodeId;
  readonly op: number;
  readonly key: string;
  readonly value: unknown;
  readonly event: EventId;
}

/** So many writes are remembered. */
const REMEMBERED = 256;

/** Whether each acknowledged write is on the disk. `cause`: what may have taken one. */
function kept(writes: readonly Acknowledged[], cause: EventId, world: World) {
  const blocks = blocksOf(world);
  const lost = writes.find(
    ({ client, op }) => !blocks.some((entry) => entry?.client === client && entry.op === op),
  );
  if (!lost) return writes.slice(-REMEMBERED);
  const { client, key, value, event } = lost;
  return violated({
    ...verdicts.overwritten(client, key, value),
    nodes: [client],
    events: [event, cause],
  });
}

const noAcknowledgedWriteLost = defineInvariant<readonly Acknowledged[]>({
  ...invariantInfo.noAcknowledgedWriteLost,
  assumes: [disksSurvive],
  start: () => [],
  on: {
    return(writes, { id, node, data, cause }, world) {
      const { op, outcome, operation } = data;
      if (outcome !== "ok" || operation.f !== "write") return writes;
      const { key = "", value } = operation;
      return kept([...writes, { client: node, op, key, value, event: id }], cause, world);
    },
    restart: (writes, { id }, world) => kept(writes, id, world),
    log: { overwrote: (writes, _, { cause }, world) => kept(writes, cause, world) },
  },
});

export const failoverInvariants: readonly Monitor[] = [
  oneEffectivePrimary,
  noAcknowledgedWriteLost,
];
