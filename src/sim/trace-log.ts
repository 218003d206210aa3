import { CHUNK, TraceChunk } from "./trace-chunk.ts";
import type { EventId, TraceEvent } from "./trace.ts";

/** So many calls and returns are kept: a day of two operations a second. */
const HISTORY = 400_000;

export function isOfClient({ type }: TraceEvent): boolean {
  return type === "call" || type === "return";
}

/**
 * The trace of one lane in chunks. Full chunks never change and are shared between a lane and its forks. Old chunks
 * beyond the budget are let go: the run can always make them again.
 */
export class TraceLog {
  private constructor(
    private readonly chunks: (TraceChunk | null)[],
    private tail: TraceChunk,
    /** How many events are kept at most, rounded to chunks. */
    private readonly budget: number,
    /** Calls and returns from the start, kept apart: a history is judged whole, however old. Read only. */
    readonly history: TraceEvent[] = [],
    /** The events of the script's interventions, in order. Read only. */
    readonly interventions: EventId[] = [],
  ) {}

  static empty(budget: number): TraceLog {
    return new TraceLog([], new TraceChunk(1), budget);
  }

  /** The number of the last event. */
  get last(): EventId {
    return this.chunks.length * CHUNK + this.tail.length;
  }

  /** Takes the next event; one that is there already (a stretch played again) is passed over. */
  append(event: TraceEvent): void {
    if (event.id <= this.last) return;
    if (event.id !== this.last + 1)
      throw new RangeError(`trace event ${event.id} follows ${this.last}`);
    this.tail.push(event);
    if (isOfClient(event) && this.history.length < HISTORY) this.history.push(event);
    if (event.type === "intervention" && !event.data.initially) this.interventions.push(event.id);
    if (this.tail.length < CHUNK) return;
    this.chunks.push(this.tail);
    this.tail = new TraceChunk(event.id + 1);
    const excess = this.chunks.length - Math.ceil(this.budget / CHUNK);
    if (excess > 0) this.chunks[excess - 1] = null;
  }

  /** Whether `history` is complete up to an event. */
  hasHistory(upTo: EventId): boolean {
    return this.history.length < HISTORY || upTo <= this.history.at(-1)!.id;
  }

  /** An event; null when it was let go or has not happened. */
  get(id: EventId): TraceEvent | null {
    if (id < 1 || id > this.last) return null;
    const place = Math.floor((id - 1) / CHUNK);
    const chunk = place < this.chunks.length ? this.chunks[place] : this.tail;
    return chunk?.get(id) ?? null;
  }

  /** The lowest number that is still kept. */
  get first(): EventId {
    const kept = this.chunks.findIndex((chunk) => chunk !== null);
    return (kept < 0 ? this.chunks.length : kept) * CHUNK + 1;
  }

  /** The kept events numbered `from` to `to`, both included, in order. */
  *range(from: EventId, to: EventId): Generator<TraceEvent> {
    for (let id = Math.max(from, this.first); id <= Math.min(to, this.last); id++)
      yield this.get(id)!;
  }

  /** A log that shares everything up to `last` and goes on by itself. @param events gives them, also those that were let go. */
  fork(last: EventId, events: (from: EventId, to: EventId) => TraceEvent[]): TraceLog {
    const full = Math.floor(last / CHUNK);
    const tail = new TraceChunk(full * CHUNK + 1);
    for (const event of events(full * CHUNK + 1, last)) tail.push(event);
    return new TraceLog(
      this.chunks.slice(0, full),
      tail,
      this.budget,
      this.history.filter(({ id }) => id <= last),
      this.interventions.filter((id) => id <= last),
    );
  }
}
