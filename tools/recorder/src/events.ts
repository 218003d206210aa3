/**
 * The entries of a recording, as specified in `docs/recordings.md`, and the queries that scripts run on them. Times are
 * in µs.
 */

export interface Message {
  readonly time: number;
  readonly from: string;
  readonly to: string;
  /** How long delivery took, or null if the message never arrived. */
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
  /** How long the operation took, or null if it was still pending when the recording ended. */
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

/** Returns when an operation completed or a message arrived, or Infinity if it never did. */
export const endOf = ({ time, took }: Operation | Message): number => time + (took ?? Infinity);

/** Returns the total time for which two lists of spans overlap. */
export function overlap(some: readonly Span[], others: readonly Span[]): number {
  return some
    .flatMap((a) => others.map((b) => Math.min(a.to, b.to) - Math.max(a.from, b.from)))
    .reduce((sum, length) => sum + Math.max(0, length), 0);
}

/**
 * Returns `found`, the result of looking up an event that should have happened during the run.
 * @throws if `found` is undefined. The error uses `what` to describe the missing event.
 */
export function expected<T>(what: string, found: T | undefined): T {
  if (found === undefined) throw new Error(`The run didn't go as expected: it's missing ${what}.`);
  return found;
}

/**
 * Everything that happened in a recorded run, including the routine messages that are later dropped to save space.
 * Times are relative to the start of the run, and the lists are sorted by time.
 */
export class Timeline {
  constructor(
    readonly events: readonly Event[],
    readonly messages: readonly Message[],
    readonly duration: number,
  ) {}

  /** Returns the time of the first intervention that starts with `verb`. Throws if there is none. */
  when(verb: string): number {
    const found = this.events.find((e) => e.kind === "intervention" && e.what.startsWith(verb));
    return expected(`a “${verb}”`, found).time;
  }

  modes(...nodes: string[]): Mode[] {
    return this.events.filter((e): e is Mode => e.kind === "mode" && nodes.includes(e.node));
  }

  /**
   * Returns the time ranges during which a node had a given role (`mode`), such as leader. A range ends only when the
   * role changes, even if the term changes earlier.
   */
  spans(node: string, mode: string): Span[] {
    const changes = this.modes(node).filter((entry, i, all) => entry.mode !== all[i - 1]?.mode);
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

  /** Returns the messages that were sent before the network healed and arrived afterward. */
  kept(): Message[] {
    const heal = this.when("heal");
    return this.messages.filter((m) => m.took !== null && m.time < heal && endOf(m) > heal);
  }
}
