/** The disk of a quorum store's node. The protocol sees one key of it at a time, so no step copies all the keys. */
import { persistentMap, type Micros, type NodeId, type PersistentMap } from "#sdk";
import type { Handoff, Version } from "../../protocols/dynamo/messages.ts";
import type { DynamoContext, Hint } from "../../protocols/dynamo/state.ts";
import { add, find, NOTHING, type Aging } from "./aging.ts";
import { Drive } from "./mounted.ts";
import { isRecord, type ConfirmedWrite } from "./operations.ts";

/** The protocol's durable state, limited to one key. */
type Slice = Pick<DynamoContext, "copies" | "hints" | "issued">;

/** An immutable map of versions. It's private, so that weighing or inspecting a snapshot takes constant time. */
class Copies {
  readonly #rows: PersistentMap<Version>;
  /** The appended records. Nothing reads them back, so old ones are dropped. */
  readonly #records: Aging<Version>;

  constructor(rows: PersistentMap<Version>, records: Aging<Version>) {
    this.#rows = rows;
    this.#records = records;
  }

  /** Whether the latest record started a new generation, which dropped the oldest one. */
  get hasAged(): boolean {
    return this.#records.added === 0;
  }

  get(key: string): Version | undefined {
    return isRecord(key) ? find(this.#records, key) : persistentMap.get(this.#rows, key);
  }

  with(key: string, version: Version): Copies {
    return isRecord(key)
      ? new Copies(this.#rows, add(this.#records, key, version))
      : new Copies(persistentMap.set(this.#rows, key, version), this.#records);
  }
}

/** A hint, and when it should next be sent, on the monotonic clock. */
interface Owed {
  readonly hint: Hint;
  readonly due: Micros;
}

export class QuorumDrive extends Drive {
  /** The number of keys that the node has stored. */
  keys = 0;
  /** The key that changed last. */
  latest: string | null = null;
  /** The hints for each replica, by key, in the order in which they're due. A replica without hints has no entry. */
  readonly hints = new Map<NodeId, Map<string, Owed>>();
  private copies = new Copies(null, NOTHING);
  private issued = 0;
  /** The timestamps at which the last two generations of records ended. Records up to the older one were dropped. */
  private aged = { older: 0, newer: 0 };

  /** @param timeout - How long a replica has to acknowledge a write or a handoff, in simulated µs. */
  constructor(
    created: Micros,
    private readonly timeout: Micros,
  ) {
    super(created);
  }

  /** Returns the node's own copy of a key, or undefined if it has none. */
  copyOf(key: string): Version | undefined {
    return this.copies.get(key);
  }

  load(key: string): Slice {
    const copy = this.copyOf(key);
    const hints: Record<NodeId, Record<string, Hint>> = {};
    for (const [replica, owed] of this.hints) {
      const hint = owed.get(key)?.hint;
      if (hint) hints[replica] = { [key]: hint };
    }
    return { copies: copy ? { [key]: copy } : {}, hints, issued: this.issued };
  }

  /** Saves what a step changed in the slice that `load` returned. `now` is on the monotonic clock. */
  save(key: string, before: Slice, { copies, hints, issued }: Slice, now: Micros): void {
    this.issued = issued;
    if (copies !== before.copies) {
      const version = copies[key]!;
      this.copies = this.copies.with(key, version);
      this.latest = key;
      if (!(key in before.copies)) this.keys++;
      if (isRecord(key) && this.copies.hasAged)
        this.aged = { older: this.aged.newer, newer: version.tag.counter };
    }
    if (hints === before.hints) return;
    for (const replica of Object.keys({ ...before.hints, ...hints })) {
      const hint = hints[replica]?.[key];
      const owed = this.hints.get(replica) ?? new Map<string, Owed>();
      if (hint) owed.set(key, { hint, due: owed.get(key)?.due ?? now + this.timeout });
      else owed.delete(key);
      if (owed.size > 0) this.hints.set(replica, owed);
      else this.hints.delete(replica);
    }
  }

  /** Returns up to `limit` handoffs that are due for a replica. Their hints stay, and are due again later. */
  takeHandoffs(replica: NodeId, limit: number, now: Micros): Handoff[] {
    const handoffs: Handoff[] = [];
    const owed = this.hints.get(replica);
    if (!owed) return handoffs;
    for (const [key, { hint, due }] of owed) {
      if (due > now || handoffs.length === limit) break;
      owed.delete(key);
      owed.set(key, { hint, due: now + this.timeout });
      handoffs.push({ type: "Handoff", key, version: { value: hint.value, tag: hint.tag } });
    }
    return handoffs;
  }

  /** Returns whether a copy or a hint has a write or a newer version. A record that was dropped for its age counts. */
  holds({ key, version }: ConfirmedWrite): boolean {
    const covers = (held: Version | undefined) => held !== undefined && held.tag.counter >= version;
    return (
      covers(this.copyOf(key)) ||
      (isRecord(key) && version <= this.aged.older) ||
      [...this.hints.values()].some((owed) => covers(owed.get(key)?.hint))
    );
  }
}
