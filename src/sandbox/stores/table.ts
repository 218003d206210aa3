/** The data of a store that replicates a log, and the application that the log drives. */
import {
  persistentMap,
  type Application,
  type Micros,
  type NodeId,
  type PersistentMap,
} from "#sdk";
import type { Incoming, Operation, Result } from "../parts/contract.ts";
import { add, find, NOTHING, type Aging } from "./aging.ts";
import { execute, isRecord, rowKey, type ConfirmedWrite, type Row } from "./operations.ts";

/** The calls that share one log entry, or one check that the leader is still the leader. */
export interface Batch extends Pick<ConfirmedWrite, "by" | "serial"> {
  /** When the leader accepted them, in simulated µs on its wall clock. */
  readonly time: Micros;
  readonly calls: readonly Pick<Incoming, "operation" | "idempotencyKey">[];
}

/** The answer to one call of a batch. `written` is null if the call changed nothing. */
export interface Executed {
  readonly result: Result;
  readonly written: Row | null;
}

interface Contents {
  rows: PersistentMap<Row>;
  /** The appended records. Nothing reads them back, so old ones are dropped to bound a long run's memory. */
  records: Aging<Row>;
  /** The results of recent calls that had an idempotency key. */
  receipts: Aging<Result>;
  /** The number of the latest batch from each node. */
  serials: Readonly<Record<NodeId, number>>;
}

/** The totals that a store's body shows. */
interface Summary {
  readonly writes: number;
  readonly sold: number;
  readonly latest: Operation | null;
}

/** An immutable table. Its contents are private, so that weighing or inspecting a snapshot takes constant time. */
export class Table {
  readonly #contents: Readonly<Contents>;

  constructor(
    contents: Contents,
    readonly summary: Summary,
  ) {
    this.#contents = contents;
  }

  /** Returns a key's row, or undefined if it was never written. */
  row(key: string): Row | undefined {
    const { rows, records } = this.#contents;
    return isRecord(key) ? find(records, key) : persistentMap.get(rows, key);
  }

  /**
   * Returns whether this table's log includes a write. A log has a prefix of the batches that a node accepted while it
   * led, so the answer is exact until that node leads again. Unlike comparing versions, it doesn't depend on clocks.
   */
  holds({ by, serial }: ConfirmedWrite): boolean {
    return (this.#contents.serials[by] ?? -1) >= serial;
  }

  /** Runs a batch. Returns the next table and an answer for each call. */
  run({ by, serial, time, calls }: Batch): {
    readonly state: Table;
    readonly value: readonly Executed[];
  } {
    const next: Contents = { ...this.#contents };
    let { writes, sold, latest } = this.summary;
    const value = calls.map(({ operation, idempotencyKey }): Executed => {
      const { f } = operation;
      const key = rowKey(operation);
      const receipt =
        f === "read" || idempotencyKey === 0 ? null : `${idempotencyKey} ${operation.key}`;
      const earlier = receipt === null ? undefined : find(next.receipts, receipt);
      if (earlier) return { result: earlier, written: null };
      const row = f === "append" ? find(next.records, key) : persistentMap.get(next.rows, key);
      const executed = execute(row, operation, time);
      const { result, written } = executed;
      if (written === null) return executed;
      if (f === "append") next.records = add(next.records, key, written);
      else next.rows = persistentMap.set(next.rows, key, written);
      if (receipt !== null) next.receipts = add(next.receipts, receipt, result);
      writes++;
      if (f === "take") sold++;
      latest = operation;
      return executed;
    });
    if (writes === this.summary.writes) return { state: this, value };
    next.serials = { ...next.serials, [by]: serial };
    return { state: new Table(next, { writes, sold, latest }), value };
  }
}

/** The application that primary-backup and Raft replicate. An operation's `value` is a {@link Batch}. */
export const DATABASE: Application<Table> = {
  initial: new Table(
    { rows: null, records: NOTHING, receipts: NOTHING, serials: {} },
    { writes: 0, sold: 0, latest: null },
  ),
  apply: (table, { value }) => table.run(value as Batch),
};
