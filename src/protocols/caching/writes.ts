/** Tracks the writes of a run, so that an invariant or a metric can tell whether a read missed one. */
import type { Micros, Operation, Settings } from "#sdk";

export interface Write {
  readonly version: number;
  readonly value: unknown;
  readonly committed: Micros;
  /** When the write was acknowledged to its web server, if it has been. */
  readonly returned?: Micros;
}

/** The parts of a finished operation that matter here. */
interface Result {
  readonly operation: Operation;
  readonly outcome: string;
  readonly value?: unknown;
  readonly data?: Readonly<Record<string, unknown>> | null;
  readonly began: Micros;
}

/** Beyond this many writes, every other old one is dropped, so that the list still covers any TTL. */
const REMEMBERED = 300;

/** The version of the row that the database starts with. */
const FIRST_VERSION = 1;

/** Write-back acknowledges a write before the database has it, so it can lose acknowledged writes. */
export const notWriteBack = ({ parameters }: Settings): boolean =>
  parameters["policy"] !== "write-back";

/** Adds a write. One that a write-back cache accepted has no version yet, so it gets the next number. */
export function withWrite(
  writes: readonly Write[],
  { value, version }: { readonly value: unknown; readonly version?: number },
  committed: Micros,
): readonly Write[] {
  const kept =
    writes.length < REMEMBERED
      ? writes
      : writes.filter((_, i) => i % 2 === 0 || i > REMEMBERED / 2);
  const next = (writes.at(-1)?.version ?? FIRST_VERSION) + 1;
  return [...kept, { version: version ?? next, value, committed }];
}

/** Returns the version that a successful operation read or wrote, or null if it's unknown. */
function versionOf(writes: readonly Write[], result: Result, settings: Settings): number | null {
  if (result.outcome !== "ok") return null;
  const reported = result.data?.["version"];
  if (typeof reported === "number" && (notWriteBack(settings) || reported <= FIRST_VERSION))
    return reported;
  if (notWriteBack(settings)) return null;
  // With write-back, the cache orders the writes and answers without a version, so the value identifies the write.
  const value = result.operation.value ?? result.value;
  return writes.findLast((write) => write.value === value)?.version ?? null;
}

/** Records that a write was acknowledged at `time`. */
export function withAcknowledgment(
  writes: readonly Write[],
  result: Result,
  time: Micros,
  settings: Settings,
): readonly Write[] {
  const version = versionOf(writes, result, settings);
  return writes.map((write) => (write.version === version ? { returned: time, ...write } : write));
}

/** Returns the time after which a read must see a write. */
export type Deadline = (write: Write, settings: Settings) => Micros;

export const onceAcknowledged: Deadline = ({ returned }) => returned ?? Infinity;

/** Returns a newer write that a read should have seen, or null if there is none. */
export function missedWrite(
  writes: readonly Write[],
  read: Result,
  due: Deadline,
  settings: Settings,
): Write | null {
  const version = versionOf(writes, read, settings);
  if (version === null) return null;
  const missed = writes.find(
    (write) => write.version > version && due(write, settings) < read.began,
  );
  return missed ?? null;
}
