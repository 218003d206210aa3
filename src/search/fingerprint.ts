/**
 * Hashes plain immutable data by value, regardless of object identity. Large numbers are treated as timestamps and
 * returned separately, so that the caller can make them relative to the current time.
 */
import { fingerprint, mix } from "../sim/random.ts";

/**
 * A value's 64-bit hash (`a` and `b`) and its timestamps. The timestamps aren't hashed, but are listed in a fixed
 * order.
 */
export interface Fingerprint {
  readonly a: number;
  readonly b: number;
  readonly timestamps: readonly number[];
}

/** Maps node names to the names that replace them during hashing. Names that aren't in the map stay the same. */
export type Renaming = ReadonlyMap<string, string>;

export const SAME_NAMES: Renaming = new Map();

/**
 * Returns the fingerprint of a value after renaming its nodes.
 * @param from Numbers with at least this magnitude are treated as timestamps.
 */
export function fingerprintOf(value: unknown, names: Renaming, from: number): Fingerprint {
  const hasher = new Hasher(names, from);
  hasher.walk(value);
  return { a: hasher.a, b: hasher.b, timestamps: hasher.timestamps };
}

const texts = new Map<string, number>();

/** Hashes a string. Results are cached because the same types, keys, and names recur constantly. */
function textFingerprint(text: string): number {
  let hash = texts.get(text);
  if (hash === undefined) {
    hash = fingerprint(text);
    if (texts.size < 20_000) texts.set(text, hash);
  }
  return hash;
}

class Hasher {
  a = 0x811c9dc5 | 0;
  b = 0x1b873593 | 0;
  readonly timestamps: number[] = [];

  constructor(
    private readonly names: Renaming,
    private readonly from: number,
  ) {}

  walk(value: unknown): void {
    switch (typeof value) {
      case "string":
        this.take(textFingerprint(this.names.get(value) ?? value));
        return;
      case "number":
        if (Math.abs(value) >= this.from) {
          this.take(0x7f);
          this.timestamps.push(value);
        } else if (Number.isInteger(value)) this.take(mix(value + 0x5bd1));
        else this.take(textFingerprint(String(value)));
        return;
      case "boolean":
        this.take(value ? 0x11 : 0x13);
        return;
      case "object":
        if (value === null) this.take(0x17);
        else this.walkObject(value);
        return;
      default:
        this.take(0x19);
    }
  }

  private take(bits: number): void {
    this.a = Math.imul(this.a ^ bits, 0x01000193);
    this.b = Math.imul(this.b ^ bits, 0x85ebca6b) ^ (this.b >>> 13);
  }

  private walkObject(value: object): void {
    if (Array.isArray(value)) {
      this.take(0x1d);
      for (const item of value) this.walk(item);
      this.take(value.length);
    } else if (value instanceof Map) {
      this.take(0x1f);
      this.walkEntries([...(value as Map<unknown, unknown>)]);
    } else if (value instanceof Set) {
      this.take(0x25);
      this.walkEntries([...(value as Set<unknown>)].map((item) => [item, null]));
    } else {
      this.take(0x29);
      const record = value as Readonly<Record<string, unknown>>;
      if (this.names.size > 0 && Object.keys(record).some((key) => this.names.has(key))) {
        this.walkEntries(Object.entries(record));
        return;
      }
      for (const key in record) {
        const inner = record[key];
        if (inner === undefined) continue;
        this.take(textFingerprint(key));
        this.walk(inner);
      }
      this.take(0x2b);
    }
  }

  /** Hashes entries in order of their renamed keys, so that insertion order doesn't matter. */
  private walkEntries(entries: [unknown, unknown][]): void {
    const named = entries.map(([key, value]): [unknown, unknown] => [
      typeof key === "string" ? (this.names.get(key) ?? key) : key,
      value,
    ]);
    if (named.every(([key]) => typeof key === "string"))
      named.sort(([x], [y]) => ((x as string) < (y as string) ? -1 : 1));
    else if (named.every(([key]) => typeof key === "number"))
      named.sort(([x], [y]) => (x as number) - (y as number));
    for (const [key, value] of named) {
      // String keys were already renamed above.
      if (typeof key === "string") this.take(textFingerprint(key));
      else this.walk(key);
      this.walk(value);
    }
    this.take(entries.length);
  }
}
