/** Checks the answers that users get, in constant time per request. */
import { formatSpan, Mutable, type EventId, type Micros, type TraceEvent } from "#sdk";
import type { RequestData } from "../components/users.ts";
import { dataSetsOf } from "../design/data-sets.ts";
import type { Design } from "../design/design.ts";
import { CREATED, NO_VERSION, SOLD_OUT, type Operation } from "../parts/contract.ts";
import { RecentMap } from "../parts/recent-map.ts";
import type { Anomalies } from "./anomalies.ts";

export type Returned = Extract<TraceEvent, { readonly type: "return" }>;

/** A write that was confirmed to a user. */
interface Confirmed {
  readonly version: number;
  readonly value: unknown;
  readonly at: Micros;
  /** The trace event of the confirmation. A reread begins in the same microsecond, so times can't order the two. */
  readonly event: EventId;
  /** If a queue or a log confirmed it, this is the trace event of its call, and its version is the time of the confirmation. */
  readonly queuedCall: EventId | null;
}

/** A key's history keeps this many of its newest writes, and every other one of those before them. */
const EXACT = 16;
const REMEMBERED_KEYS = 100_000;

/** What users have been told about the keys of one data set. */
class DataSet extends Mutable {
  readonly sales = new Map<string, number>();
  /** The confirmed writes of each key, in increasing order of version. */
  readonly histories = new RecentMap<string, { readonly writes: readonly Confirmed[] }>(
    REMEMBERED_KEYS,
  );
}

export class AnswerChecker extends Mutable {
  /** The most by which a read was out of date, in simulated µs. */
  maxStaleness = 0;
  /** The stale reads in which an author didn't see their own write. */
  ownWritesMissed = 0;
  /** The stale reads that said that a newly created key doesn't exist. */
  notFound = 0;
  /** The number of confirmed sales. */
  sold = 0;
  /** The data sets by name. Null stands for the answers that involve no store. */
  private readonly dataSets = new Map<string | null, DataSet>();

  constructor(private readonly anomalies: Anomalies) {
    super();
  }

  /** Checks a request that succeeded. Returns whether its answer was wrong. */
  check(event: Returned, design: Design): boolean {
    const { value, data } = event.data;
    const operation = event.data.operation as Operation;
    const { version, source } = data as RequestData;
    if (operation.f === "take" && value === SOLD_OUT) return false;
    const name = source === null ? null : (dataSetsOf(design).get(source) ?? null);
    let set = this.dataSets.get(name);
    if (set === undefined) this.dataSets.set(name, (set = new DataSet()));
    const isOversold = operation.f === "take" && this.checkSale(set, event, operation);
    const isQueued = version === NO_VERSION && operation.f === "write";
    if (name === null || operation.f === "append" || (version === NO_VERSION && !isQueued))
      return isOversold;
    return operation.f === "read"
      ? this.checkRead(set, event, operation.key, version)
      : this.checkWrite(set, event, operation, isQueued ? event.time : version) || isOversold;
  }

  /** A read is stale if a newer version had been confirmed to some user before the read began. */
  private checkRead(
    { histories }: DataSet,
    event: Returned,
    key: string,
    version: number,
  ): boolean {
    const writes = histories.get(key)?.writes;
    if (writes === undefined) return false;
    const newest = writes.at(-1)!;
    if (version >= newest.version && newest.queuedCall === null) return false;
    const { op, value, began, call, data } = event.data;
    // Two stores give the same write different versions, so a known value decides which write was read.
    const read = writes.findLast((write) => write.value === value);
    // A queued write reaches the store late, so the store's version says nothing about when it was confirmed.
    const seen = read?.queuedCall ? read.version : Math.max(version, read?.version ?? 0);
    // Queued writes that overlap can take effect in either order.
    const missed = writes.find(
      (write) => write.version > seen && (write.queuedCall ?? Infinity) > (read?.event ?? 0),
    );
    if (missed === undefined || missed.event > call) return false;
    this.maxStaleness = Math.max(this.maxStaleness, began - missed.at);
    const missedOwn = seen < (data as RequestData).ownVersion;
    if (missedOwn) this.ownWritesMissed++;
    if (version === 0 && key.startsWith(CREATED)) this.notFound++;
    this.anomalies.add("stale-reads", op, event, () =>
      missedOwn
        ? `A user wrote ${key} and read it right back, but didn’t see their own write.`
        : `A read of ${key} missed a write that had been confirmed ${formatSpan(began - missed.at)} earlier.`,
    );
    return true;
  }

  /** A write is lost if it gets a lower version than one that was confirmed before it began, as with a slow clock. */
  private checkWrite(
    { histories }: DataSet,
    event: Returned,
    { f, key, value }: Operation,
    version: number,
  ): boolean {
    const writes = histories.get(key)?.writes ?? [];
    const { op, began, call, data } = event.data;
    if (version > (writes.at(-1)?.version ?? 0)) {
      const kept =
        writes.length < 2 * EXACT ? writes : writes.filter((_, i) => i >= EXACT || i % 2 === 0);
      const written = {
        version,
        value: f === "take" ? event.data.value : value,
        at: event.time,
        event: event.id,
        queuedCall: (data as RequestData).version === NO_VERSION ? call : null,
      };
      histories.set(key, { writes: [...kept, written] });
      return false;
    }
    if (f !== "write" || !writes.some((write) => write.version > version && write.at < began))
      return false;
    this.anomalies.add(
      "lost-writes",
      op,
      event,
      () => `A write to ${key} was confirmed, but an earlier write had a later timestamp and won.`,
    );
    return true;
  }

  private checkSale(set: DataSet, event: Returned, { key, value: stock }: Operation): boolean {
    const sales = (set.sales.get(key) ?? 0) + 1;
    set.sales.set(key, sales);
    this.sold++;
    if (sales <= stock) return false;
    this.anomalies.add(
      "oversold",
      event.data.op,
      event,
      () => `Sale number ${sales} of ${key} was confirmed, but the stock was only ${stock}.`,
    );
    return true;
  }
}
