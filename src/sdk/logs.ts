/**
 * Log events. A protocol declares them once, in a table that maps each name to a function from the event's data to
 * its text. Machines, checks, and lessons use the table's type to get type-safe names and data.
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

/** Any log event from the table `N` as a plain object: its name and, if it has any, its data. */
export type LoggedEvent<N extends LogEvents> = {
  readonly [K in keyof N]: unknown extends LogDataOf<N[K]>
    ? { readonly name: K }
    : { readonly name: K; readonly data: LogDataOf<N[K]> };
}[keyof N];

/**
 * Creates a renderer's `narrate` function, which looks up a log event by name in `logEvents` and returns its text, or
 * null if the name is unknown.
 */
export function createNarrator(logEvents: LogEvents): NodeRenderer["narrate"] {
  return (name, data, node) => {
    const text = logEvents[name]?.(node, data as never);
    return text ? { weight: "event", ...text } : null;
  };
}

/**
 * Creates a function that tests whether a trace event is the log event with a given name from the table `N`. That
 * function returns the logging node and the typed data on a match, and null otherwise.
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
