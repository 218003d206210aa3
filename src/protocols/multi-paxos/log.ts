/** A server's log of slots, and the state machine that applies the chosen ones in order (Lamport 2001, §3). */
import type { CrashExperimentCommand, NodeId, Operation } from "#sdk";

/** The value of a slot. Only a client's request changes the store. */
export interface Command {
  /** Identifies the command. All of its copies have the same ID. */
  readonly id: string;
  readonly label: string;
  readonly request?: {
    readonly client: NodeId;
    readonly op: number;
    readonly operation: Operation;
  };
  readonly drill?: CrashExperimentCommand;
}

export const NO_OP: Command = { id: "no-op", label: "no-op" };

/** What a server has accepted for a slot, or knows to be chosen. Slots count from 1. */
export interface Entry {
  readonly slot: number;
  readonly ballot: number;
  readonly command: Command;
  readonly chosen: boolean;
}

/** The key-value store after applying the slots up to `applied`, with each client’s last request and response. */
interface StateMachine {
  readonly applied: number;
  readonly store: Readonly<Record<string, unknown>>;
  readonly sessions: Readonly<Record<NodeId, { readonly op: number; readonly value: unknown }>>;
}

export interface Log {
  /** The last slot that has been discarded. Its effect remains in the state machine. */
  readonly base: number;
  /** The slots after `base`; null where the server has nothing. */
  readonly entries: readonly (Entry | null)[];
  readonly machine: StateMachine;
}

/** The part of a log after some slot. It includes a snapshot if some of those entries have been discarded. */
export interface Excerpt {
  readonly entries: readonly Entry[];
  readonly snapshot?: StateMachine;
}

export const EMPTY_LOG: Log = {
  base: 0,
  entries: [],
  machine: { applied: 0, store: {}, sessions: {} },
};

/** How many applied slots a server keeps. */
const KEPT = 16;

export const lastSlot = ({ base, entries }: Log): number => base + entries.length;

export const entryAt = ({ base, entries }: Log, slot: number): Entry | null =>
  entries[slot - base - 1] ?? null;

/** Counts the chosen slots that are blocked behind a gap. */
export function waiting({ base, entries, machine }: Log): number {
  let count = 0;
  for (let i = machine.applied - base; i < entries.length; i++) if (entries[i]?.chosen) count++;
  return count;
}

/** Returns the log with this entry in its slot, unless that slot is already known to be chosen. */
export function withEntry(log: Log, entry: Entry): Log {
  if (entry.slot <= log.machine.applied || entryAt(log, entry.slot)?.chosen) return log;
  const entries = log.entries.slice();
  const at = entry.slot - log.base - 1;
  while (entries.length < at) entries.push(null);
  entries[at] = entry;
  return { base: log.base, entries, machine: log.machine };
}

export function excerptAfter({ base, entries, machine }: Log, slot: number): Excerpt {
  const from = slot < base ? machine.applied : slot;
  const later = entries.slice(from - base).filter((entry) => entry !== null);
  return slot < base ? { entries: later, snapshot: machine } : { entries: later };
}

/** Returns the log with an excerpt’s snapshot and chosen entries added. */
export function withChosen(log: Log, { entries, snapshot }: Excerpt): Log {
  const start =
    snapshot && snapshot.applied > log.machine.applied
      ? truncated(log, snapshot.applied, snapshot)
      : log;
  return entries.filter(({ chosen }) => chosen).reduce(withEntry, start);
}

/** Applies chosen slots up to the first gap, and calls `onApply` with each command and the resulting state. */
export function applyChosen(
  log: Log,
  onApply: (command: Command, after: StateMachine) => void,
): Log {
  let { machine } = log;
  for (let next; (next = entryAt(log, machine.applied + 1))?.chosen;) {
    machine = applied(machine, next.command);
    onApply(next.command, machine);
  }
  if (machine === log.machine) return log;
  return truncated(log, Math.max(log.base, machine.applied - KEPT), machine);
}

function truncated(log: Log, base: number, machine: StateMachine): Log {
  return { base, entries: log.entries.slice(base - log.base), machine };
}

/** Applies one command. A retried request can be chosen for two slots, but it takes effect only once. */
function applied({ applied: last, store, sessions }: StateMachine, { request }: Command) {
  if (!request || request.op <= (sessions[request.client]?.op ?? 0))
    return { applied: last + 1, store, sessions };
  const { f, key = "", value } = request.operation;
  const next = f === "write" ? { ...store, [key]: value } : store;
  const session = { op: request.op, value: Object.hasOwn(next, key) ? next[key] : null };
  return { applied: last + 1, store: next, sessions: { ...sessions, [request.client]: session } };
}
