/** To decide whether a new search configuration is redundant, compare it with at most this many visited ones. */
const COMPARED = 64;
const EMPTY = -1;

/**
 * The set of configurations that a search has visited, each stored as a row of integers. A row consists of a prefix,
 * followed by a bit set of the unknown-outcome operations used so far. A row is redundant if it differs from a visited
 * one only by having used more of those operations.
 */
export class SeenRows {
  /**
   * All visited configurations, stored as rows in one flat array. Rows that differ only in their bit sets form a linked
   * list: each row is followed by the offset of the previous one.
   */
  private rows: Int32Array;
  /**
   * Two hash tables of offsets into `rows`. `all` finds a row by its full contents. `latest` finds the newest row with
   * a given prefix (the part before the bit set).
   */
  private all: Int32Array = new Int32Array(16).fill(EMPTY);
  private latest: Int32Array = new Int32Array(16).fill(EMPTY);
  private count = 0;

  /** @param beginning The length of a row's prefix, which is the number of integers before the bit set. */
  constructor(
    private readonly width: number,
    private readonly beginning: number,
  ) {
    this.rows = new Int32Array(Math.max(16, width + 1));
  }

  get bytes(): number {
    return this.rows.byteLength + this.all.byteLength + this.latest.byteLength;
  }

  /**
   * Marks a search configuration (row) as visited. Returns false if the search is found to have reached the same point
   * before, using the same unknown-outcome operations or a subset of them.
   */
  add(row: Int32Array): boolean {
    const { width, beginning } = this;
    const slot = this.slotOf(this.all, row, 0, width);
    if (this.all[slot] !== EMPTY) return false;
    const start = this.count * (width + 1);
    if (start + width >= this.rows.length) {
      const larger = new Int32Array(Math.max(256, this.rows.length * 2));
      larger.set(this.rows);
      this.rows = larger;
    }
    if (beginning < width) {
      const group = this.slotOf(this.latest, row, 0, beginning);
      if (this.isCovered(row, this.latest[group]!)) return false;
      this.rows[start + width] = this.latest[group]!;
      this.latest[group] = start;
    }
    this.rows.set(row, start);
    this.all[slot] = start;
    if (++this.count * 2 > this.all.length) {
      this.all = this.doubled(this.all, width);
      if (beginning < width) this.latest = this.doubled(this.latest, beginning);
    }
    return true;
  }

  private isCovered(row: Int32Array, latest: number): boolean {
    const { rows, width } = this;
    for (let at = latest, n = 0; at !== EMPTY && n < COMPARED; at = rows[at + width]!, n++) {
      let i = this.beginning;
      while (i < width && (rows[at + i]! & ~row[i]!) === 0) i++;
      if (i === width) return true;
    }
    return false;
  }

  /**
   * Looks up a row in a hash table by its first `length` integers. Returns the row's slot, or the empty slot where it
   * would go.
   */
  private slotOf(table: Int32Array, source: Int32Array, from: number, length: number): number {
    const mask = table.length - 1;
    for (let slot = hash(source, from, length) & mask; ; slot = (slot + 1) & mask) {
      const at = table[slot]!;
      if (at === EMPTY) return slot;
      let i = 0;
      while (i < length && this.rows[at + i] === source[from + i]) i++;
      if (i === length) return slot;
    }
  }

  private doubled(table: Int32Array, length: number): Int32Array {
    const larger = new Int32Array(table.length * 2).fill(EMPTY);
    for (const at of table)
      if (at !== EMPTY) larger[this.slotOf(larger, this.rows, at, length)] = at;
    return larger;
  }
}

/** Hashes the integers with FNV-1a, plus a final mixing step so that the low bits depend on the whole input. */
function hash(source: Int32Array, from: number, length: number): number {
  let value = 0x811c9dc5 | 0;
  for (let i = from; i < from + length; i++) {
    value = Math.imul(value ^ source[i]!, 0x01000193);
    value ^= value >>> 15;
  }
  value = Math.imul(value ^ (value >>> 16), 0x85ebca6b);
  return value ^ (value >>> 13);
}
