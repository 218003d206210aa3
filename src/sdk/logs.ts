/**
 * Helpers for the events that nodes log. A protocol declares its log events in one table. Each entry maps an event name
 * to a function that turns the event's data into text. Machines, checks, and lessons use the table's type to type-check
 * event names and data.
 */
import type { NodeId } from "../sim/behavior.ts";
import type { TraceEvent } from "../sim/trace.ts";
import type { Narration, NodeRenderer } from "./view/view.ts";

/** The text that describes one log event. `weight`, the event's importance, defaults to `"event"`. */
export type LogText = Omit<Narration, "weight"> & Partial<Pick<Narration, "weight">>;

/** Describes a log event, given the node that logged it and the event's data `A`. */
export type LogEvent<A> = (node: NodeId, data: A) => LogText;
export type LogEvents = Readonly<Record<string, LogEvent<never>>>;
/** The type of the data that a log event carries. */
export type LogDataOf<T> = T extends (node: NodeId, data: infer A) => LogText ? A : never;

/** The union of the log events in the table `N`. Each is an object with a `name` and, if the event has any, `data`. */
export type LoggedEvent<N extends LogEvents> = {
  readonly [K in keyof N]: unknown extends LogDataOf<N[K]>
    ? { readonly name: K }
    : { readonly name: K; readonly data: LogDataOf<N[K]> };
}[keyof N];

/**
 * Creates a renderer's `narrate` function from a table of log events. That function returns an event's text, or null if
 * the event isn't in the table.
 */
export function createNarrator(logEvents: LogEvents): NodeRenderer["narrate"] {
  return (name, data, node) => {
    const text = logEvents[name]?.(node, data as never);
    return text ? { weight: "event", ...text } : null;
  };
}

/**
 * Creates a type-safe function that checks whether a trace event is the log event `name`. On a match, the function
 * returns the event's data and the node that logged it. Otherwise, it returns null. `N` is the table of log events.
 */
export function logEventMatcher<N extends LogEvents>() {
  return <K extends keyof N & string>(
    event: TraceEvent,
    name: K,
  ): { readonly node: NodeId; readonly data: LogDataOf<N[K]> } | null =>
    event.type === "log" && event.data.name === name && event.node !== null
      ? { node: event.node, data: event.data.data as LogDataOf<N[K]> }
      : null;
}
