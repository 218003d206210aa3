/**
 * What nodes note while they run, declared once: a table with each note's name, what is told about it, and its sentences.
 * Machine, judges and lessons know the notes by the table's type.
 */
import type { NodeId } from "../sim/behavior.ts";
import type { TraceEvent } from "../sim/trace.ts";
import type { Narration, NodeRenderer } from "./view/view.ts";

/** One note's sentences. It weighs as an `event` unless it says otherwise. */
export type LogText = Omit<Narration, "weight"> & Partial<Pick<Narration, "weight">>;

/** `A`: what is told about the note. */
export type LogEvent<A> = (node: NodeId, data: A) => LogText;
export type LogEvents = Readonly<Record<string, LogEvent<never>>>;
/** What is told about a note. */
export type LogDataOf<T> = T extends (node: NodeId, data: infer A) => LogText ? A : never;

/** A note with what is told about it, as data: in a list of what a step does. */
export type Logged<N extends LogEvents> = {
  readonly [K in keyof N]: unknown extends LogDataOf<N[K]>
    ? { readonly name: K }
    : { readonly name: K; readonly data: LogDataOf<N[K]> };
}[keyof N];

/** The sentences of a presenter's nodes, from their table. */
export function narrator(logEvents: LogEvents): NodeRenderer["narrate"] {
  return (name, data, node) => {
    const sentences = logEvents[name]?.(node, data as never);
    return sentences ? { weight: "event", ...sentences } : null;
  };
}

/** A note in a trace, with the node that made it; null when the event is not this note. */
export function logEventIn<N extends LogEvents>() {
  return <K extends keyof N & string>(
    event: TraceEvent,
    name: K,
  ): { readonly node: NodeId; readonly data: LogDataOf<N[K]> } | null =>
    event.type === "log" && event.data.name === name && event.node !== null
      ? { node: event.node, data: event.data.data as LogDataOf<N[K]> }
      : null;
}
