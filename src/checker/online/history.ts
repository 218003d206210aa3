/**
 * Extracts client operations from the trace as intervals from call to return. The monitors check only what clients
 * observed, so a protocol's internal state can't excuse a violation.
 */
import type { NodeId, Outcome } from "../../sim/behavior.ts";
import type { Micros } from "../../sim/time.ts";
import type { EventId, TraceData, TraceEvent } from "../../sim/trace.ts";

/** The start of an operation. Its ID is the ID of the `call` trace event. */
export interface Call {
  readonly id: EventId;
  readonly client: NodeId;
  readonly f: string;
  readonly key: string;
  /** The value being written, or null for a read. */
  readonly value: unknown;
  readonly began: Micros;
}

/** A completed operation. */
export interface Return extends Call {
  /** The number of the client's request. */
  readonly op: number;
  readonly event: EventId;
  readonly ended: Micros;
  readonly outcome: Outcome;
  /** The value that was read or written. */
  readonly answer: unknown;
  readonly about: Readonly<Record<string, unknown>>;
}

/** Converts a trace event to a call, or returns null if it isn't one. */
export function callIn(event: TraceEvent): Call | null {
  if (event.type !== "call" || event.node === null) return null;
  const { f, key = "", value = null } = event.data.operation;
  return { id: event.id, client: event.node, f, key, value, began: event.time };
}

/**
 * Returns an operation's result. If a read found several conflicting versions (siblings), the result is a list, which
 * never matches a register value.
 */
export function valueIn({ operation, value, data }: TraceData["return"]): unknown {
  return (operation.f === "read" && data?.["siblings"]) || value;
}

/** Converts a trace event to a return, or returns null if it isn't one. */
export function returnIn(event: TraceEvent): Return | null {
  if (event.type !== "return" || event.node === null) return null;
  const { operation, call, began, outcome, data = {} } = event.data;
  const written = operation.value ?? null;
  return {
    id: call,
    op: event.data.op,
    client: event.node,
    f: operation.f,
    key: operation.key ?? "",
    value: written,
    began,
    event: event.id,
    ended: event.time,
    outcome,
    answer: operation.f === "write" ? written : (valueIn(event.data) ?? null),
    about: data,
  };
}
