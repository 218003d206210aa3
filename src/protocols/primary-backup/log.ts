/**
 * A server's log. With an application, the server also keeps the state that the log has produced, so it needs only the
 * newest entries. A backup that is missing older ones gets that state as a snapshot.
 */
import type { Application } from "#sdk";
import type { Entry } from "./messages.ts";

export interface StoredLog {
  /** The entries that haven't been compacted. */
  readonly log: readonly Entry[];
  /** The application's state after the whole log, and the number of entries that were compacted before `log`. */
  readonly applied?: { readonly state: unknown; readonly compacted: number } | undefined;
}

/** A log that grows past this many entries drops its older half. */
const MAX_ENTRIES = 512;

/** Returns the number of entries that have been compacted. */
export function compactedOf({ applied }: StoredLog): number {
  return applied?.compacted ?? 0;
}

/** Returns the length of a log, including its compacted entries. */
export function lengthOf(stored: StoredLog): number {
  return compactedOf(stored) + stored.log.length;
}

/** Appends entries and applies them. `answer` is the application's answer to the last one. */
export function append(
  before: StoredLog,
  entries: readonly Entry[],
  application: Application | undefined,
): { readonly stored: StoredLog; readonly answer?: unknown } {
  const log = before.log.concat(entries);
  if (!application) return { stored: { log } };
  let state = before.applied?.state ?? application.initial;
  let answer: unknown = null;
  for (const { key, value } of entries)
    ({ state, value: answer } = application.apply(state, { f: "write", key, value }));
  const excess = log.length > MAX_ENTRIES ? log.length - MAX_ENTRIES / 2 : 0;
  const applied = { state, compacted: compactedOf(before) + excess };
  return { stored: { log: excess > 0 ? log.slice(excess) : log, applied }, answer };
}
