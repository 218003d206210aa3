/** What `sql` and `raft` have in common: a leader that replicates a log of batches, and replicas that can serve reads. */
import { MILLISECOND, type Boot, type ClientReply, type NodeId } from "#sdk";
import type { ServerSettings } from "../design/kinds.ts";
import type { Alarm } from "../parts/agenda.ts";
import type { Node } from "../parts/component.ts";
import { failure, replyTo, type Incoming } from "../parts/contract.ts";
import { Drive } from "./mounted.ts";
import { execute, rowKey, type ConfirmedWrite } from "./operations.ts";
import { Store, type Authority, type Submitted } from "./store.ts";
import { DATABASE, type Batch, type Executed, type Table } from "./table.ts";

/** While a batch is being replicated, the next one collects calls for at most this long (group commit). */
const BATCH_WINDOW = 5 * MILLISECOND;
/** The most batches that can be replicating at once. */
const MAX_BATCHES = 32;
/** The most calls that can wait for the next batch. A leader that can't replicate refuses any more. */
const MAX_BATCH_SIZE = 500;

export class TableDrive extends Drive {
  /** The node's latest table, which is shown while the node is down. The protocol recovers from `disk` alone. */
  table: Table = DATABASE.initial;
}

/** A node of a store with a leader. A call holds a thread for its work time, but not while it's being replicated. */
export abstract class LogStore<S extends ServerSettings> extends Store<S> implements Alarm {
  override readonly data: TableDrive;
  /** The term or epoch in which this node serves as the leader, or null if it doesn't. */
  term: number | null = null;
  private batch: Incoming[] = [];
  /** When the next batch stops waiting for the earlier ones, on the monotonic clock. */
  private batchDue = 0;
  private isAlarmSet = false;

  constructor(boot: Boot) {
    super(boot);
    this.data = (boot.disk["data"] as TableDrive | undefined) ?? new TableDrive(boot.monotonic);
  }

  /** Returns the term or epoch in which the protocol is ready to serve as the leader, or null if it isn't. */
  protected abstract leadingTerm(): number | null;
  /** Returns the node that the protocol believes to be the leader. */
  protected abstract knownLeader(): NodeId | null;
  /** Returns the table that the protocol has applied, or undefined if it hasn't applied anything. */
  protected abstract appliedTable(): Table | undefined;
  /** Returns whether the settings let this node answer reads from its own table, which can be stale. */
  protected abstract readsLocally(node: Node): boolean;

  get authority(): Authority | null {
    return this.term === null ? null : { term: this.term, contents: this.data.table };
  }

  override onCall(node: Node, call: Incoming): void {
    if (this.term !== null || this.canReadLocally(node, call)) super.onCall(node, call);
    else this.redirect(node, call);
  }

  onWorkDone(node: Node, call: Incoming): void {
    const { operation } = call;
    if (this.canReadLocally(node, call))
      this.reply(
        node,
        call,
        execute(this.data.table.row(operation.key), operation, node.now).result,
      );
    else if (this.term === null) this.redirect(node, call);
    else if (this.batch.length >= MAX_BATCH_SIZE)
      this.reply(node, call, failure("no-quorum", this.config.id));
    else {
      this.batch.push(call);
      this.flush(node);
    }
    this.release(node);
  }

  /** Ends the wait of the next batch. */
  ring(node: Node): void {
    this.isAlarmSet = false;
    this.flush(node);
  }

  protected afterStep(node: Node): void {
    this.data.table = this.appliedTable() ?? DATABASE.initial;
    const term = this.leadingTerm();
    if (term !== this.term) {
      this.term = term;
      // A write that is in the log may still be committed by the next leader, so the caller must not just send it again.
      for (const call of this.abandonSessions())
        if (call.operation.f === "read") this.redirect(node, call);
        else this.reply(node, call, failure("no-quorum", this.config.id, "unknown"));
      for (const call of this.batch.splice(0)) this.redirect(node, call);
    }
    this.flush(node);
  }

  protected onAnswer(node: Node, { calls, serial }: Submitted, { value }: ClientReply): void {
    const writes: ConfirmedWrite[] = [];
    for (const [i, call] of calls.entries()) {
      const { result, written } = (value as readonly Executed[])[i]!;
      const { request, operation } = call;
      this.reply(node, call, result);
      if (written)
        writes.push({
          request,
          key: rowKey(operation),
          version: written.version,
          by: this.config.id,
          serial,
        });
    }
    if (writes.length > 0) node.log("confirmed", { writes });
  }

  private canReadLocally(node: Node, { operation: { f, key }, minVersion }: Incoming): boolean {
    if (f !== "read" || !this.readsLocally(node)) return false;
    return minVersion <= 0 || (this.data.table.row(key)?.version ?? 0) >= minVersion;
  }

  /** Sends the caller to the leader. That's routine, so it doesn't count as a failed call. */
  private redirect(node: Node, call: Incoming): void {
    node.send(
      call.from,
      replyTo(call, { ...failure("not-leader", this.config.id), leader: this.knownLeader() }),
    );
  }

  /** Submits the next batch, unless it should wait for the earlier ones. */
  private flush(node: Node): void {
    if (this.batch.length === 0 || this.sessions.size >= MAX_BATCHES) return;
    const wait = this.sessions.size === 0 ? 0 : this.batchDue - node.monotonic;
    if (wait > 0) {
      if (!this.isAlarmSet) this.agenda.add(node, wait, "batchDue", this);
      this.isAlarmSet = true;
      return;
    }
    const waiting = this.batch;
    this.batch = [];
    this.batchDue = node.monotonic + BATCH_WINDOW;
    const calls = waiting.map(({ operation, idempotencyKey }) => ({ operation, idempotencyKey }));
    const f = calls.every(({ operation }) => operation.f === "read") ? "read" : "write";
    this.submit(node, waiting, (serial) => ({
      f,
      value: { by: this.config.id, serial, time: node.now, calls } satisfies Batch,
    }));
    this.afterStep(node);
  }
}
