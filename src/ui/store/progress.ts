/**
 * Stores the learner's progress in this browser. Progress is a flat, bounded list of unique entries, which is easy to
 * merge and has the same form in storage, in files, and in memory.
 */
import { createStore, type StoreApi } from "zustand/vanilla";

/**
 * The kinds of progress entries. Only earlier versions created `tour` entries, which are now kept but not counted. A
 * `prediction` is a question that the learner got right on the first try. A `revealed` entry says that the learner has
 * seen the solution to a challenge or an exercise. A `medal` comes from a lesson's final challenge, and its `stars` are 1
 * for bronze, 2 for silver, and 3 for gold. A `round` entry says how far the learner got before winning a medal.
 */
export const ACHIEVEMENTS = [
  "opened",
  "tour",
  "prediction",
  "challenge",
  "scene",
  "turn",
  "lesson",
  "experiment",
  "revealed",
  "medal",
  "puzzle",
  "round",
] as const;
export type Achievement = (typeof ACHIEVEMENTS)[number];

/** One achievement in a lesson. */
export interface Done {
  /** The lesson's ID. An imported file may name a lesson that this version doesn't have, and such entries are kept. */
  readonly lesson: string;
  readonly what: Achievement;
  /**
   * Identifies what was completed. A challenge uses its ID, and a scene, a puzzle, a toy (`experiment`), or an exercise (`turn`) uses the scene's
   * number. `opened`, `lesson`, and `medal` entries use the lesson's ID. A Sandbox experiment uses its example's ID and its
   * own number, as in `web-app-2`. A `round` uses the number of cleared rounds and the plan's options, as in `2-1-3-0`.
   */
  readonly id: string;
  /** The best score over all attempts, from 0 to 3. Absent for achievements that aren't scored. */
  readonly stars?: number;
}

/** The subset of `localStorage` that progress uses. */
export interface ProgressStorage {
  getItem(key: string): string | null;
  setItem(key: string, value: string): void;
  removeItem(key: string): void;
}

export const PROGRESS_VERSION = 1;
/** The maximum number of entries. Completing all 70 lessons produces far fewer. A file with more is rejected. */
export const MAX_DONE = 4_000;
export const STARS = 3;
const KEY = "netsplit.progress";
/** The fallback storage key, used when a newer version's data occupies the main key. */
const OWN_KEY = `${KEY}.${PROGRESS_VERSION}`;
export const PROGRESS_ID = /^[a-z0-9][a-z0-9-]{0,63}$/;

/**
 * Returns whether a stored value is a valid entry. It doesn't use the schema in `progress-file.ts`, to keep that code
 * out of the initial bundle.
 */
function isValidEntry(value: unknown): value is Done {
  const { lesson, what, id, stars = 0 } = (value ?? {}) as Partial<Done>;
  return (
    [lesson, id].every((text) => typeof text === "string" && PROGRESS_ID.test(text)) &&
    ACHIEVEMENTS.some((achievement) => achievement === what) &&
    Number.isInteger(stars) &&
    stars >= 0 &&
    stars <= STARS
  );
}

/**
 * Merges lists into one without duplicates. Each entry keeps its best score and the position where it first appeared.
 */
export function mergeProgress(...lists: readonly (readonly Done[])[]): readonly Done[] {
  const best = new Map<string, Done>();
  for (const { lesson, what, id, stars } of lists.flat()) {
    const key = `${lesson} ${what} ${id}`;
    const most = Math.max(stars ?? -1, best.get(key)?.stars ?? -1);
    best.set(key, { lesson, what, id, ...(most < 0 ? {} : { stars: most }) });
  }
  return [...best.values()].slice(0, MAX_DONE);
}

/** The learner's progress. Read it from `list`, which updates only when the entries change. */
export class Progress {
  readonly list: StoreApi<readonly Done[]>;
  readonly #storage: ProgressStorage | null;
  /** The entries that couldn't be written to storage. They last until the page is closed. */
  #unsaved: readonly Done[] = [];

  /** @param storage where progress is saved. If it is null, progress lasts only until the page is closed. */
  constructor(storage: ProgressStorage | null) {
    this.#storage = storage;
    this.list = createStore<readonly Done[]>(() => this.#load());
  }

  /**
   * Records an achievement. Repeating one has no effect unless the score is higher. A custom lesson's ID isn't a
   * valid one, so nothing is recorded for it.
   */
  done(entry: Done): void {
    if (isValidEntry(entry)) this.add([entry]);
  }

  /** Merges entries into the saved progress. */
  add(entries: readonly Done[]): void {
    // Read from storage first, because another tab may have added or reset entries.
    const kept = this.#load();
    const list = mergeProgress(kept, entries);
    const changed = list.filter((entry, i) => JSON.stringify(entry) !== JSON.stringify(kept[i]));
    if (changed.length > 0) this.#append(changed);
    this.refresh();
  }

  /** Deletes all progress. */
  reset(): void {
    try {
      for (const key of [KEY, OWN_KEY]) this.#storage?.removeItem(key);
    } catch {
      // The browser may block storage, which isn't an error.
    }
    this.#unsaved = [];
    this.list.setState([], true);
  }

  /** Reloads the list from storage, to pick up changes from other tabs. */
  refresh(): void {
    const list = this.#load();
    if (JSON.stringify(list) !== JSON.stringify(this.list.getState()))
      this.list.setState(list, true);
  }

  has(lesson: string, what: Achievement, id: string = lesson): boolean {
    return this.of(lesson, what).some((entry) => entry.id === id);
  }

  /** Returns a lesson's entries, optionally only those of one kind. */
  of(lesson: string, what?: Achievement): readonly Done[] {
    return doneIn(this.list.getState(), lesson, what);
  }

  subscribe(listener: (list: readonly Done[]) => void): () => void {
    return this.list.subscribe(listener);
  }

  /** Appends entries to storage, preserving any entries and fields that this version doesn't recognize. */
  #append(entries: readonly Done[]): void {
    const key = this.#stored(KEY) ? KEY : OWN_KEY;
    const stored = this.#stored(key) ?? NOTHING;
    const done = [...stored.done, ...entries];
    try {
      if (this.#storage) return this.#storage.setItem(key, JSON.stringify({ ...stored, done }));
    } catch {
      // Storage can fail in a private window or when it is full.
    }
    this.#unsaved = mergeProgress(this.#unsaved, entries);
  }

  #load(): readonly Done[] {
    const done = [KEY, OWN_KEY].flatMap((key) => this.#stored(key)?.done ?? []);
    return mergeProgress(done.filter(isValidEntry), this.#unsaved);
  }

  /** Reads the data under a key. Returns null if a newer version wrote it. */
  #stored(key: string): Stored | null {
    try {
      const stored = JSON.parse(this.#storage?.getItem(key) ?? "{}") as Stored;
      if (stored.version > PROGRESS_VERSION) return null;
      return stored.version === PROGRESS_VERSION && Array.isArray(stored.done) ? stored : NOTHING;
    } catch {
      return NOTHING;
    }
  }
}

interface Stored {
  readonly version: number;
  readonly done: readonly unknown[];
}

const NOTHING: Stored = { version: PROGRESS_VERSION, done: [] };

/** Returns the ID under which a rule's challenge is saved in the learner's progress. */
export function challengeId(rule: string): string {
  return `without-${rule}`;
}

/** Filters a list to one lesson's entries, optionally only those of one kind. */
export function doneIn(list: readonly Done[], lesson: string, what?: Achievement): readonly Done[] {
  return list.filter((entry) => entry.lesson === lesson && (!what || entry.what === what));
}

/** The progress that is saved in this browser. */
export const progress = new Progress(getStorage());
if (typeof window !== "undefined") window.addEventListener("storage", () => progress.refresh());

function getStorage(): ProgressStorage | null {
  try {
    return typeof localStorage === "undefined" ? null : localStorage;
  } catch {
    return null;
  }
}
