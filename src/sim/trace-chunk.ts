import type { Message, NodeId } from "./behavior.ts";
import { TraceRecord, type EventId, type TraceEvent, type TraceEventType } from "./trace.ts";

/** How many events a chunk holds. */
export const CHUNK = 512;

/**
 * Consecutive trace events, stored field by field. Kept as objects, each message would leave four of them for the garbage
 * collector to move and to mark, and that costs more than all judges together.
 */
export class TraceChunk {
  length = 0;
  /** Of each event: time, message number, cause, and the arrival of what is sent. */
  private readonly numbers = new Float64Array(4 * CHUNK);
  /** Of each event: kind, node, peer, and its data or only the message in it. */
  private readonly values = Array<unknown>(4 * CHUNK);

  /** @param first the number of its first event. */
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

  /** An event that has been pushed: equal to it, but another object each time. */
  get(id: EventId): TraceEvent {
    const { numbers, values } = this;
    const at = 4 * (id - this.first);
    const kind = values[at] as TraceEventType;
    let data = values[at + 3];
    if (kind === "send") data = { message: data as Message, arrives: numbers[at + 3] };
    else if (kind === "deliver") data = { message: data as Message };
    return new TraceRecord(
      id,
      numbers[at]!,
      kind,
      values[at + 1] as NodeId | null,
      values[at + 2] as NodeId | null,
      numbers[at + 1]!,
      numbers[at + 2]!,
      data,
    ) as TraceEvent;
  }
}
