/**
 * What a learner has done, kept in this browser only. A flat list of entries, each at most once: bounded, easily merged,
 * and the same on disk, in a file and in memory.
 */
import { createStore, type StoreApi } from "zustand/vanilla";

/** `tour` and `prediction` are of earlier versions: they are kept, and count for nothing. */
export const ACHIEVEMENTS = [
  "opened",
  "tour",
  "prediction",
  "challenge",
  "scene",
  "turn",
  "lesson",
] as const;
export type Achievement = (typeof ACHIEVEMENTS)[number];

/** One thing that was done in a lesson. */
export interface Done {
  /** The lesson's id. It may be one that this version does not have: a file from elsewhere keeps it. */
  readonly lesson: string;
  readonly what: Achievement;
  /** Which challenge; a scene's number, also for its turn; the lesson's own id for `opened` and `lesson`. */
  readonly id: string;
  /** How well, 0 to 3; none where that is no question. The best of several attempts counts. */
  readonly stars?: number;
}

/** The part of `localStorage` that is used. */
export interface ProgressStorage {
  getItem(key: string): string | null;
  setItem(key: string, value: string): void;
  removeItem(key: string): void;
}

export const PROGRESS_VERSION = 1;
/** More than seventy lessons can hold many times over; a file with more is refused. */
export const MAX_DONE = 4_000;
export const STARS = 3;
const KEY = "netsplit.progress";
/** Where this version keeps its own while a newer one has taken the usual place. */
const OWN_KEY = `${KEY}.${PROGRESS_VERSION}`;
export const PROGRESS_ID = /^[a-z0-9][a-z0-9-]{0,63}$/;

/** Whether a stored value is a valid entry. This runs in the first load, so it can't use the schema in `progress-file.ts`. */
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

/** The same entries, each once and with its best stars, in the order in which they were first done. */
export function merged(...lists: readonly (readonly Done[])[]): readonly Done[] {
  const best = new Map<string, Done>();
  for (const { lesson, what, id, stars } of lists.flat()) {
    const key = `${lesson} ${what} ${id}`;
    const most = Math.max(stars ?? -1, best.get(key)?.stars ?? -1);
    best.set(key, { lesson, what, id, ...(most < 0 ? {} : { stars: most }) });
  }
  return [...best.values()].slice(0, MAX_DONE);
}

/** A learner's progress: read it from `list`, which changes only when something new was done. */
export class Progress {
  readonly list: StoreApi<readonly Done[]>;
  readonly #shelf: ProgressStorage | null;
  /** What could not be written, and lasts as long as the page. */
  #unsaved: readonly Done[] = [];

  /** @param shelf where it is kept; null where nothing can be kept: it then lasts as long as the page. */
  constructor(shelf: ProgressStorage | null) {
    this.#shelf = shelf;
    this.list = createStore<readonly Done[]>(() => this.#kept());
  }

  /** Notes that something was done. Doing it again changes nothing, unless it was done better. */
  done(entry: Done): void {
    if (isValidEntry(entry)) this.add([entry]);
  }

  /** Merges entries into what there is. */
  add(entries: readonly Done[]): void {
    // Storage is the truth: another tab may have noted or forgotten something meanwhile.
    const kept = this.#kept();
    const list = merged(kept, entries);
    const news = list.filter((entry, i) => JSON.stringify(entry) !== JSON.stringify(kept[i]));
    if (news.length > 0) this.#append(news);
    this.refresh();
  }

  /** Forgets everything. */
  reset(): void {
    try {
      for (const key of [KEY, OWN_KEY]) this.#shelf?.removeItem(key);
    } catch {
      // As when keeping: a browser that forbids it is no error.
    }
    this.#unsaved = [];
    this.list.setState([], true);
  }

  /** Takes over what another tab has kept. */
  refresh(): void {
    const list = this.#kept();
    if (JSON.stringify(list) !== JSON.stringify(this.list.getState()))
      this.list.setState(list, true);
  }

  has(lesson: string, what: Achievement, id: string = lesson): boolean {
    return this.of(lesson, what).some((entry) => entry.id === id);
  }

  /** What was done in a lesson; of one kind, when asked for one. */
  of(lesson: string, what?: Achievement): readonly Done[] {
    return doneIn(this.list.getState(), lesson, what);
  }

  subscribe(listener: (list: readonly Done[]) => void): () => void {
    return this.list.subscribe(listener);
  }

  /** Only ever adds: entries and fields that this version does not know stay as they are. */
  #append(entries: readonly Done[]): void {
    const key = this.#stored(KEY) ? KEY : OWN_KEY;
    const stored = this.#stored(key) ?? NOTHING;
    const done = [...stored.done, ...entries];
    try {
      if (this.#shelf) return this.#shelf.setItem(key, JSON.stringify({ ...stored, done }));
    } catch {
      // Private windows and full disks.
    }
    this.#unsaved = merged(this.#unsaved, entries);
  }

  #kept(): readonly Done[] {
    const done = [KEY, OWN_KEY].flatMap((key) => this.#stored(key)?.done ?? []);
    return merged(done.filter(isValidEntry), this.#unsaved);
  }

  /** Null when it is a newer version's. */
  #stored(key: string): Stored | null {
    try {
      const stored = JSON.parse(this.#shelf?.getItem(key) ?? "{}") as Stored;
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

/** What of a list was done in a lesson; of one kind, when asked for one. */
export function doneIn(list: readonly Done[], lesson: string, what?: Achievement): readonly Done[] {
  return list.filter((entry) => entry.lesson === lesson && (!what || entry.what === what));
}

/** This browser's. */
export const progress = new Progress(shelf());
if (typeof window !== "undefined") window.addEventListener("storage", () => progress.refresh());

function shelf(): ProgressStorage | null {
  try {
    return typeof localStorage === "undefined" ? null : localStorage;
  } catch {
    return null;
  }
}
