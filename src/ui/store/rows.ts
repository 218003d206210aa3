import type { TraceRow } from "../../worker/messages/frame.ts";

/** The default number of trace events (rows) to keep, enough for about an hour of a typical run. */
const DEFAULT_LIMIT = 200_000;

/**
 * The page's copy of the trace events (rows), sorted by ID. The list is changed in place, because copying 100,000 rows
 * on every frame would be slow. Views watch `revision` to detect changes. The oldest rows are discarded when a run goes
 * on for hours.
 */
export class Rows {
  /** A counter that increases with every change. */
  revision = 0;
  readonly #all: TraceRow[] = [];
  readonly #notable: TraceRow[] = [];
  readonly #limit: number;

  constructor(limit = DEFAULT_LIMIT) {
    this.#limit = limit;
  }

  get all(): readonly TraceRow[] {
    return this.#all;
  }

  /** The trace events that aren't marked as minor details. */
  get notable(): readonly TraceRow[] {
    return this.#notable;
  }

  /**
   * Removes every row whose ID is `from` or higher, and then appends `added`. Rows need to be removed when the run
   * branches from an earlier time.
   */
  replace(from: number, added: readonly TraceRow[]): void {
    this.#all.length = firstFrom(this.#all, from);
    this.#notable.length = firstFrom(this.#notable, from);
    for (const row of added) {
      this.#all.push(row);
      if (row.weight !== "detail") this.#notable.push(row);
    }
    this.#trim();
    this.revision += 1;
  }

  /** Discards the oldest rows in a batch once the limit is exceeded by 10%. */
  #trim(): void {
    if (this.#all.length <= this.#limit * 1.1) return;
    this.#all.splice(0, this.#all.length - this.#limit);
    this.#notable.splice(0, firstFrom(this.#notable, this.#all[0]!.id));
  }

  find(id: number): TraceRow | null {
    const row = this.#all[firstFrom(this.#all, id)];
    return row?.id === id ? row : null;
  }

  /**
   * Returns the trace event with this ID, then its cause, then that event's cause, and so on, until no cause is known.
   */
  chain(id: number): readonly TraceRow[] {
    const links: TraceRow[] = [];
    let row = this.find(id);
    while (row) {
      links.push(row);
      // A cause always precedes its effect. Stop at a row that violates this, to avoid a cycle.
      row = row.cause > 0 && row.cause < row.id ? this.find(row.cause) : null;
    }
    return links;
  }
}

/** Returns the index of the first row whose ID is at least `id`, by binary search. */
export function firstFrom(rows: readonly TraceRow[], id: number): number {
  let low = 0;
  let high = rows.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (rows[middle]!.id < id) low = middle + 1;
    else high = middle;
  }
  return low;
}
