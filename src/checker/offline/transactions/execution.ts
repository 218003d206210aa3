/**
 * Replays transactions in commit order. Each one reads the snapshot left by an earlier commit, and no commit since that
 * snapshot may have written the same keys (first committer wins; Berenson et al. 1995). In serial mode, the snapshot is
 * always the latest one.
 *
 * A snapshot may be older than the transaction's call (generalized snapshot isolation; Elnikety, Pedone & Zwaenepoel
 * 2005).
 */
import type { MicroOperation } from "../../operation.ts";
import { canonicalString } from "../../value.ts";
import { listOf, type Transactions } from "./transaction.ts";

interface Held {
  /** For each version of this key, starting with the initial one, the number of commits at the time it was created. */
  readonly since: number[];
  /**
   * Each version of this key. A register's version is its value as a canonical string, and a list's version is its
   * length.
   */
  readonly versions: (string | number)[];
  /** A list's elements, as canonical strings. */
  readonly elements: string[];
}

export class Execution {
  readonly order: number[] = [];
  readonly #held = new Map<string, Held>();
  readonly #reads: readonly (readonly MicroOperation[])[];
  readonly #writes: readonly ReadonlyMap<string, readonly unknown[]>[];
  readonly #lists: ReadonlySet<string>;
  readonly #serial: boolean;
  readonly #initialOf: Transactions["initialOf"];
  readonly #previous: readonly number[];
  /** Each transaction's 1-based position in the commit order, or Infinity if it hasn't committed. */
  readonly #committed: number[];

  constructor({ list, lists, initialOf, previous = [] }: Transactions, serial: boolean) {
    this.#initialOf = initialOf;
    this.#previous = previous;
    this.#committed = list.map(() => Infinity);
    this.#reads = list.map((transaction) => transaction.reads);
    this.#writes = list.map((transaction) => transaction.writes);
    this.#lists = lists;
    this.#serial = serial;
  }

  /** Returns true if the transaction can commit next. */
  fits(index: number): boolean {
    const now = this.order.length;
    let earliest = this.#serial ? now : 0;
    const previous = this.#previous[index] ?? -1;
    if (previous >= 0) earliest = Math.max(earliest, this.#committed[previous]!);
    if (earliest > now) return false;
    for (const key of this.#writes[index]!.keys())
      earliest = Math.max(earliest, this.#of(key).since.at(-1)!);
    let spans: readonly (readonly [number, number])[] = [[earliest, now]];
    for (const [, key, value] of this.#reads[index]!) {
      const both: [number, number][] = [];
      for (const [since, until] of this.#spansOf(key, value, earliest))
        for (const [from, to] of spans)
          if (since <= to && from <= until) both.push([Math.max(from, since), Math.min(to, until)]);
      spans = both;
      if (spans.length === 0) return false;
    }
    return true;
  }

  commit(index: number): void {
    this.#committed[index] = this.order.push(index);
    for (const [key, values] of this.#writes[index]!) {
      const held = this.#of(key);
      held.since.push(this.order.length);
      if (this.#lists.has(key)) {
        held.elements.push(...values.map(canonicalString));
        held.versions.push(held.elements.length);
      } else held.versions.push(canonicalString(values[0] ?? null));
    }
  }

  /** Undoes the last commit. */
  undo(): void {
    const index = this.order.pop()!;
    this.#committed[index] = Infinity;
    for (const key of this.#writes[index]!.keys()) {
      const held = this.#of(key);
      held.since.pop();
      held.versions.pop();
      if (this.#lists.has(key)) held.elements.length = held.versions.at(-1) as number;
    }
  }

  /** Returns a fingerprint of the current contents of all keys. */
  contents(): string {
    const texts: string[] = [];
    for (const [key, held] of this.#held)
      if (held.versions.length > 1)
        texts.push(`${key}=${this.#lists.has(key) ? held.elements.join() : held.versions.at(-1)}`);
    return texts.sort().join(";");
  }

  /**
   * Returns the ranges of snapshots in which the key held `value`, ignoring versions that were replaced before snapshot
   * `earliest`. Snapshot n is the state after n commits.
   */
  #spansOf(key: string, value: unknown, earliest: number): readonly (readonly [number, number])[] {
    const { since, versions, elements } = this.#of(key);
    let wanted: string | number = canonicalString(value ?? null);
    if (this.#lists.has(key)) {
      const list = listOf(value);
      if (list.some((element, i) => canonicalString(element) !== elements[i])) return [];
      wanted = list.length;
    }
    const spans: [number, number][] = [];
    for (let i = versions.length - 1, until = Infinity; until >= earliest; until = since[i--]! - 1)
      if (versions[i] === wanted) spans.push([since[i]!, until]);
    return spans;
  }

  #of(key: string): Held {
    let held = this.#held.get(key);
    if (!held) {
      const list = this.#lists.has(key);
      held = {
        since: [0],
        versions: [list ? 0 : canonicalString(this.#initialOf(key))],
        elements: [],
      };
      this.#held.set(key, held);
    }
    return held;
  }
}
