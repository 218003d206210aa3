/** A row is compared with so many earlier rows of the same beginning, at most. */
const COMPARED = 64;
const EMPTY = -1;

/**
 * The configurations that a search has visited, as rows of integers. A row ends with a set of bits: the operations of
 * unknown outcome that are used up. With more of them used up, and all else the same, nothing new can be reached.
 */
export class SeenRows {
  /** Each row, followed by the offset of the row before it with the same beginning. */
  private rows: Int32Array;
  /** Hash tables of offsets: of every row, and of the latest row of each beginning. */
  private all: Int32Array = new Int32Array(16).fill(EMPTY);
  private latest: Int32Array = new Int32Array(16).fill(EMPTY);
  private count = 0;

  /** @param beginning how many integers of a row come before the bits. */
  constructor(
    private readonly width: number,
    private readonly beginning: number,
  ) {
    this.rows = new Int32Array(Math.max(16, width + 1));
  }

  get bytes(): number {
    return this.rows.byteLength + this.all.byteLength + this.latest.byteLength;
  }

  /** Adds a row; false when it is there already, or one is found that differs only by having fewer bits. */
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

  /** The slot of the row that begins with these integers, or the empty one where it belongs. */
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

/** FNV-1a over the integers, with a last stir so that the low bits depend on all. */
function hash(source: Int32Array, from: number, length: number): number {
  let value = 0x811c9dc5 | 0;
  for (let i = from; i < from + length; i++) {
    value = Math.imul(value ^ source[i]!, 0x01000193);
    value ^= value >>> 15;
  }
  value = Math.imul(value ^ (value >>> 16), 0x85ebca6b);
  return value ^ (value >>> 13);
}
