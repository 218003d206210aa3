/** Keeps programs in `localStorage`. What it reads is untrusted, and storage can be blocked or full. */
import type { Program } from "../../../worker/messages/program.ts";
import { readSettings, type FreePlaySettings } from "./free-play.ts";

const PREFIX = "netsplit.program.";
const EARLIER = `${PREFIX}earlier`;
/** The most earlier versions to keep of the user's own programs, and separately of shared ones. */
const MAX_EARLIER = 8;

/** Where a program is saved. Each challenge has its own place, and code from a link never goes there by itself. */
export interface ProgramHome {
  /** The challenge's ID, or null for free play. */
  readonly challenge: string | null;
  /** Whether the program came from a link or a script. */
  readonly isShared: boolean;
}

export interface SavedProgram {
  readonly program: Program;
  readonly settings: FreePlaySettings;
}

/** A program that another one replaced. */
export interface EarlierProgram extends SavedProgram, ProgramHome {
  /** When it was replaced, in ms since 1970. */
  readonly time: number;
}

/** The entries that storage refused. They last until the page is closed. */
const unsaved = new Map<string, string>();

function keyOf({ challenge, isShared }: ProgramHome): string {
  return `${PREFIX}${isShared ? "shared" : "own"}.${challenge ?? "free-play"}`;
}

function read(key: string): unknown {
  try {
    return JSON.parse(unsaved.get(key) ?? localStorage.getItem(key) ?? "null");
  } catch {
    return null;
  }
}

function write(key: string, value: unknown): boolean {
  const text = JSON.stringify(value);
  try {
    localStorage.setItem(key, text);
    unsaved.delete(key);
    return true;
  } catch {
    unsaved.set(key, text);
    return false;
  }
}

function toSaved(value: unknown): SavedProgram | null {
  const { program, settings } = (value ?? {}) as Partial<SavedProgram>;
  const isValid =
    typeof program?.main === "string" &&
    typeof program.files?.[program.main] === "string" &&
    Object.values(program.files).every((text) => typeof text === "string");
  return isValid ? { program, settings: readSettings(settings) } : null;
}

export function isSameProgram(a: Program | null, b: Program | null): boolean {
  if (a === null || b === null || a.main !== b.main) return false;
  return Object.keys({ ...a.files, ...b.files }).every((name) => a.files[name] === b.files[name]);
}

export function savedProgram(home: ProgramHome): SavedProgram | null {
  return toSaved(read(keyOf(home)));
}

/**
 * Saves a program, and returns whether that worked.
 *
 * @param edited - The version that the user changed, which may be overwritten. If the home holds anything else, such as
 *   another tab's work, that moves to the earlier versions.
 */
export function saveProgram(
  home: ProgramHome,
  next: SavedProgram,
  edited: Program | null,
): boolean {
  const saved = savedProgram(home);
  if (saved && ![edited, next.program].some((one) => isSameProgram(one, saved.program))) {
    const others = earlierPrograms().filter((one) => !isSameProgram(one.program, saved.program));
    const all = [{ ...saved, ...home, time: Date.now() }, ...others];
    write(
      EARLIER,
      all.filter(
        (one) => all.filter((other) => other.isShared === one.isShared).indexOf(one) < MAX_EARLIER,
      ),
    );
  }
  return write(keyOf(home), next);
}

/** Returns the programs that were replaced, newest first. */
export function earlierPrograms(): EarlierProgram[] {
  const list = read(EARLIER);
  if (!Array.isArray(list)) return [];
  return (list as (Partial<EarlierProgram> | null)[]).slice(0, 2 * MAX_EARLIER).flatMap((entry) => {
    const saved = toSaved(entry);
    if (!saved || typeof entry?.time !== "number") return [];
    const challenge = typeof entry.challenge === "string" ? entry.challenge : null;
    return { ...saved, challenge, isShared: entry.isShared !== false, time: entry.time };
  });
}

/** Returns whether a `storage` event says that another tab has saved something other than `program` in its home. */
export function isReplacedBy(
  { key }: { readonly key: string | null },
  home: ProgramHome,
  program: Program,
): boolean {
  return (
    key === keyOf(home) &&
    !isSameProgram(program, savedProgram(home)?.program ?? null) &&
    earlierPrograms().some((one) => isSameProgram(one.program, program))
  );
}
