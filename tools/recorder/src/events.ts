/** What a recording holds, as `docs/recordings.md` has it, and the questions that scripts ask of it. Times are µs. */

export interface Message {
  readonly time: number;
  readonly from: string;
  readonly to: string;
  /** Null: it never arrived. */
  readonly took: number | null;
  readonly type: string;
  readonly term: number | null;
}

export interface Role {
  readonly mode: string;
  readonly term?: number;
  readonly detail?: string;
}

export interface Mode extends Role {
  readonly time: number;
  readonly kind: "mode";
  readonly node: string;
}

export interface Operation {
  readonly time: number;
  readonly kind: "operation";
  readonly client: string;
  readonly f: string;
  readonly key?: string;
  value?: unknown;
  /** Null: it had no answer when the recording ended. */
  took: number | null;
  outcome: "ok" | "fail" | "unknown";
  error?: string;
}

export type Event =
  | Mode
  | Operation
  | { readonly time: number; readonly kind: "note"; readonly node: string; readonly text: string }
  | { readonly time: number; readonly kind: "intervention"; readonly what: string };

export interface Span {
  readonly from: number;
  readonly to: number;
}

/** When an operation was answered or a message arrived; Infinity if never. */
export const endOf = ({ time, took }: Operation | Message): number => time + (took ?? Infinity);

/** For how long both hold. */
export function overlap(some: readonly Span[], others: readonly Span[]): number {
  return some
    .flatMap((a) => others.map((b) => Math.min(a.to, b.to) - Math.max(a.from, b.from)))
    .reduce((sum, length) => sum + Math.max(0, length), 0);
}

/** Something without which a script cannot tell its run. @throws if it did not happen */
export function expected<T>(what: string, found: T | undefined): T {
  if (found === undefined) throw new Error(`This run went otherwise: it lacks ${what}.`);
  return found;
}

/** A whole run, with no message left out. Times count from its beginning, and lists are in their order. */
export class Timeline {
  constructor(
    readonly events: readonly Event[],
    readonly messages: readonly Message[],
    readonly duration: number,
  ) {}

  /** The time of the first intervention that begins so. */
  when(verb: string): number {
    const found = this.events.find((e) => e.kind === "intervention" && e.what.startsWith(verb));
    return expected(`a “${verb}”`, found).time;
  }

  modes(...nodes: string[]): Mode[] {
    return this.events.filter((e): e is Mode => e.kind === "mode" && nodes.includes(e.node));
  }

  /** The stretches of time that a node spent in a mode, whatever its terms and details. */
  spans(node: string, mode: string): Span[] {
    const changes = this.modes(node).filter(
      (candidate, i, all) => candidate.mode !== all[i - 1]?.mode,
    );
    return changes.flatMap((change, i) =>
      change.mode === mode
        ? [{ from: change.time, to: changes[i + 1]?.time ?? this.duration }]
        : [],
    );
  }

  operations(client: string): Operation[] {
    return this.events.filter((e): e is Operation => e.kind === "operation" && e.client === client);
  }

  succeeded(client: string): Operation[] {
    return this.operations(client).filter(({ outcome }) => outcome === "ok");
  }

  /** Messages that were sent before the heal and arrived after it. */
  kept(): Message[] {
    const heal = this.when("heal");
    return this.messages.filter((m) => m.took !== null && m.time < heal && endOf(m) > heal);
  }
}
