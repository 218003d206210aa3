/**
 * What nodes note while they run, declared once: a table with each note's name, what is told about it, and its sentences.
 * Machine, judges and lessons know the notes by the table's type.
 */
import type { NodeId } from "../kernel/behavior.ts";
import type { TraceEvent } from "../kernel/trace.ts";
import type { Narration, Presenter } from "../sdk/view/view.ts";

/** One note's sentences. It weighs as an `event` unless it says otherwise. */
export type Sentences = Omit<Narration, "weight"> & Partial<Pick<Narration, "weight">>;

/** `A`: what is told about the note. */
export type Note<A> = (node: NodeId, about: A) => Sentences;
export type Notes = Readonly<Record<string, Note<never>>>;
/** What is told about a note. */
export type AboutOf<T> = T extends (node: NodeId, about: infer A) => Sentences ? A : never;

/** A note with what is told about it, as data: in a list of what a step does. */
export type Noted<N extends Notes> = {
  readonly [K in keyof N]: unknown extends AboutOf<N[K]>
    ? { readonly note: K }
    : { readonly note: K; readonly about: AboutOf<N[K]> };
}[keyof N];

/** The sentences of a presenter's nodes, from their table. */
export function narrator(notes: Notes): Presenter["narrate"] {
  return (note, about, node) => {
    const sentences = notes[note]?.(node, about as never);
    return sentences ? { weight: "event", ...sentences } : null;
  };
}

/** A note in a trace, with the node that made it; null when the event is not this note. */
export function noteIn<N extends Notes>() {
  return <K extends keyof N & string>(
    event: TraceEvent,
    note: K,
  ): { readonly node: NodeId; readonly about: AboutOf<N[K]> } | null =>
    event.kind === "note" && event.data.note === note && event.node !== null
      ? { node: event.node, about: event.data.about as AboutOf<N[K]> }
      : null;
}
