/**
 * One server's copy of the data. As in CRAQ, an update is kept separate from the committed values until the tail has
 * it.
 */
import type { NodeId } from "#sdk";

/** A write, numbered by the head. */
export interface Update {
  readonly seq: number;
  readonly key: string;
  readonly value: unknown;
  readonly client: NodeId;
  readonly op: number;
}

export interface Replica {
  /** The last update that the tail is known to have, and the values up to it. */
  readonly committed: number;
  readonly values: Readonly<Record<string, unknown>>;
  /** Each client's last committed operation, which lets the head detect duplicate writes. */
  readonly done: Readonly<Record<NodeId, number>>;
  /** The paper's Sent list: the updates after `committed`, in order. */
  readonly sent: readonly Update[];
}

export const EMPTY: Replica = { committed: 0, values: {}, done: {}, sent: [] };

export const lastSeq = ({ sent, committed }: Replica) => sent.at(-1)?.seq ?? committed;

export const isDirty = ({ sent }: Replica, key: string) =>
  sent.some((update) => update.key === key);

/** Returns the replica with every update up to `seq` committed. */
export function commit(replica: Replica, seq = lastSeq(replica)): Replica {
  return replica.sent
    .filter((update) => update.seq <= seq)
    .reduce(
      ({ values, done, sent }, update) => ({
        committed: update.seq,
        values: { ...values, [update.key]: update.value },
        done: { ...done, [update.client]: update.op },
        sent: sent.slice(1),
      }),
      replica,
    );
}
