import type { Retention } from "./scenario.ts";
import { CHUNK, TraceChunk } from "./trace-chunk.ts";
import type { EventId, TraceEvent, TraceEventOf } from "./trace.ts";

/**
 * The maximum number of client `call` and `return` events to keep: about a day's worth at two operations per second.
 */
const MAX_HISTORY = 400_000;
/** The log keeps at least this many of the latest milestones, and at most twice as many. */
const MILESTONES = 1_000;

export function isClientEvent({ type }: TraceEvent): boolean {
  return type === "call" || type === "return";
}

/**
 * Stores the trace events of one branch of a run, in fixed-size chunks. Full chunks are immutable, so a branch shares
 * them with its forks. When the log holds too many events, the oldest chunks are evicted; the run can regenerate them
 * by replaying.
 */
export class TraceLog {
  /** The ID of the last event. Read only. */
  last: EventId = 0;

  private constructor(
    private readonly chunks: (TraceChunk | null)[],
    private tail: TraceChunk,
    /** The maximum number of events to keep, rounded up to whole chunks. It can be 0. */
    private readonly budget: number,
    private readonly retention: Retention | undefined,
    /**
     * The clients' `call` and `return` events since the run began. They aren't evicted, because consistency checkers
     * need the whole history. Read only.
     */
    readonly history: TraceEvent[] = [],
    /** The IDs of the trace events that record the script's interventions, in order. Read only. */
    readonly interventions: EventId[] = [],
    /** The events in which a node's code threw, in order. They aren't evicted. Read only. */
    readonly errors: TraceEventOf<"error">[] = [],
    /** The latest events that the scenario's `retention` calls milestones, in order. Read only. */
    readonly milestones: TraceEvent[] = [],
  ) {}

  static empty(budget: number, retention?: Retention): TraceLog {
    return new TraceLog([], new TraceChunk(1), budget, retention);
  }

  /** The maximum length of `history`. */
  private get maxHistory(): number {
    return this.retention?.history ?? MAX_HISTORY;
  }

  /** Appends the next event. Ignores an event that is already in the log, which happens when a range is replayed. */
  append(event: TraceEvent): void {
    if (event.id <= this.last) return;
    if (event.id !== this.last + 1)
      throw new RangeError(`trace event ${event.id} follows ${this.last}`);
    this.last++;
    if (this.budget > 0) this.store(event);
    // Most events are about messages, and none of the lists below has those.
    if (event.message !== 0) return;
    if (isClientEvent(event) && this.history.length < this.maxHistory) this.history.push(event);
    if (event.type === "intervention" && !event.data.initially) this.interventions.push(event.id);
    if (event.type === "error") this.errors.push(event);
    if (this.retention?.isMilestone(event) && this.milestones.push(event) > 2 * MILESTONES)
      this.milestones.splice(0, MILESTONES);
  }

  private store(event: TraceEvent): void {
    this.tail.push(event);
    if (this.tail.length < CHUNK) return;
    this.chunks.push(this.tail);
    this.tail = new TraceChunk(event.id + 1);
    const excess = this.chunks.length - Math.ceil(this.budget / CHUNK);
    if (excess > 0) this.chunks[excess - 1] = null;
  }

  /** Returns whether `history` contains every client `call` and `return` event up to the event with ID `upTo`. */
  hasHistory(upTo: EventId): boolean {
    return this.history.length < this.maxHistory || upTo <= this.history.at(-1)!.id;
  }

  /** Returns an event, or null if it was evicted or hasn't happened. */
  get(id: EventId): TraceEvent | null {
    if (id < 1 || id > this.last || this.budget === 0) return null;
    const index = Math.floor((id - 1) / CHUNK);
    const chunk = index < this.chunks.length ? this.chunks[index] : this.tail;
    return chunk?.get(id) ?? null;
  }

  /** The ID of the oldest event that hasn't been evicted. */
  get first(): EventId {
    if (this.budget === 0) return this.last + 1;
    const kept = this.chunks.findIndex((chunk) => chunk !== null);
    return (kept < 0 ? this.chunks.length : kept) * CHUNK + 1;
  }

  /** Yields the stored events with IDs from `from` to `to`, inclusive, in order. */
  *range(from: EventId, to: EventId): Generator<TraceEvent> {
    for (let id = Math.max(from, this.first); id <= Math.min(to, this.last); id++)
      yield this.get(id)!;
  }

  /**
   * Returns a new log that shares this log's events up to `last`.
   * @param events - Returns a range of events, including evicted ones.
   */
  fork(last: EventId, events: (from: EventId, to: EventId) => TraceEvent[]): TraceLog {
    const full = Math.floor(last / CHUNK);
    const tail = new TraceChunk(full * CHUNK + 1);
    if (this.budget > 0) for (const event of events(full * CHUNK + 1, last)) tail.push(event);
    const log = new TraceLog(
      this.chunks.slice(0, full),
      tail,
      this.budget,
      this.retention,
      this.history.filter(({ id }) => id <= last),
      this.interventions.filter((id) => id <= last),
      this.errors.filter(({ id }) => id <= last),
      this.milestones.filter(({ id }) => id <= last),
    );
    log.last = last;
    return log;
  }
}
