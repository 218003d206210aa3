import type { Message, NodeId } from "./behavior.ts";
import { TraceRecord, type EventId, type TraceEvent, type TraceEventType } from "./trace.ts";

/** How many events a chunk holds. */
export const CHUNK = 512;

/**
 * Stores consecutive trace events in flat arrays instead of as objects. Otherwise, every message would leave four
 * objects for the garbage collector to move and mark, which takes more time than all monitors combined.
 */
export class TraceChunk {
  length = 0;
  /** Four slots per event: the time, message ID, cause, and (for a send) arrival time. */
  private readonly numbers = new Float64Array(4 * CHUNK);
  /**
   * Four slots per event: the type, node, peer, and data. For `send` and `deliver` events, the data slot holds just the
   * message.
   */
  private readonly values = Array<unknown>(4 * CHUNK);

  /** @param first - The ID of the chunk's first event. */
  constructor(private readonly first: EventId) {}

  push(event: TraceEvent): void {
    const { numbers, values } = this;
    const at = 4 * this.length++;
    numbers[at] = event.time;
    numbers[at + 1] = event.message;
    numbers[at + 2] = event.cause;
    values[at] = event.type;
    values[at + 1] = event.node;
    values[at + 2] = event.peer;
    if (event.type === "send") numbers[at + 3] = event.data.arrives;
    values[at + 3] =
      event.type === "send" || event.type === "deliver" ? event.data.message : event.data;
  }

  /** Reconstructs a stored event. Each call returns a new object. */
  get(id: EventId): TraceEvent {
    const { numbers, values } = this;
    const at = 4 * (id - this.first);
    const kind = values[at] as TraceEventType;
    let data = values[at + 3];
    if (kind === "send") data = { message: data as Message, arrives: Math.trunc(numbers[at + 3]!) };
    else if (kind === "deliver") data = { message: data as Message };
    // `Math.trunc` turns a float back into an integer. Otherwise, V8 would box these fields in every later event.
    return new TraceRecord(
      id,
      Math.trunc(numbers[at]!),
      kind,
      values[at + 1] as NodeId | null,
      values[at + 2] as NodeId | null,
      Math.trunc(numbers[at + 1]!),
      Math.trunc(numbers[at + 2]!),
      data,
    ) as TraceEvent;
  }
}
