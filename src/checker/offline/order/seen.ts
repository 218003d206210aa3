/** The maximum number of earlier rows with the same prefix that a new row is compared with. */
const COMPARED = 64;
const EMPTY = -1;

/**
 * The set of configurations that a search has visited, stored as rows of integers. Each row ends with a bit set of the
 * unknown-outcome operations used so far. A row that differs from a visited one only by using more of them can't reach
 * anything new.
 */
export class SeenRows {
  /** Each row, followed by the offset of the previous row with the same prefix. */
  private rows: Int32Array;
  /** Hash tables of offsets. `all` indexes every row, and `latest` indexes the most recent row for each prefix. */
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
   * Adds a row. Returns false if it is already present, or if a row is found with the same prefix and a subset of its
   * bits.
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

  /** Returns the slot of the row that starts with the given integers, or the empty slot where it would go. */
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
