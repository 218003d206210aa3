import { Mutable } from "./mutable.ts";

/** The map tolerates this many gaps, plus one for each entry, before it closes them. */
const SPARE_GAPS = 64;

/**
 * A map for short-lived entries whose IDs mostly increase, such as the messages in flight. It lists them in order of
 * ID.
 *
 * A `Map` is slow at this in V8. Constant additions and deletions make it replace its table again and again, and each
 * old table points to the next one, which keeps deleted values alive until a full garbage collection.
 */
export class IdMap<V extends object> extends Mutable {
  size = 0;
  /** The IDs in increasing order. A deleted entry stays as a gap, which is undefined in `items`. */
  private ids: number[] = [];
  private items: (V | undefined)[] = [];
  /** Every position before this one is a gap. */
  private start = 0;

  get(id: number): V | undefined {
    const at = this.positionOf(id);
    return at < this.ids.length && this.ids[at] === id ? this.items[at] : undefined;
  }

  has(id: number): boolean {
    return this.get(id) !== undefined;
  }

  set(id: number, value: V): void {
    const { ids, items } = this;
    const at = this.positionOf(id);
    if (at === ids.length) {
      ids.push(id);
      items.push(value);
      this.size++;
      return;
    }
    if (ids[at] !== id) {
      ids.splice(at, 0, id);
      items.splice(at, 0, undefined);
    }
    if (items[at] === undefined) this.size++;
    items[at] = value;
    this.start = Math.min(this.start, at);
  }

  /** Removes an entry and returns its value, or returns undefined if there is none. */
  delete(id: number): V | undefined {
    const at = this.positionOf(id);
    const value = at < this.ids.length && this.ids[at] === id ? this.items[at] : undefined;
    if (value === undefined) return undefined;
    this.items[at] = undefined;
    if (this.ids.length > 2 * --this.size + SPARE_GAPS) this.compactInto(this);
    return value;
  }

  /** Returns the value with the lowest ID, or undefined if the map is empty. */
  first(): V | undefined {
    const { items } = this;
    while (this.start < items.length && items[this.start] === undefined) this.start++;
    return items[this.start];
  }

  keys(): number[] {
    return this.ids.filter((_, at) => this.items[at] !== undefined);
  }

  /** Returns a new list of the values with the lowest IDs. By default, it has all of them. */
  values(limit = Infinity): V[] {
    const { items } = this;
    const count = Math.min(limit, this.size);
    const values: V[] = [];
    for (let at = this.start; values.length < count; at++) {
      const value = items[at];
      if (value !== undefined) values.push(value);
    }
    return values;
  }

  /** Returns an independent map that shares the values. */
  copy(): IdMap<V> {
    const copy = new IdMap<V>();
    copy.size = this.size;
    this.compactInto(copy);
    return copy;
  }

  /** Writes the entries without their gaps into a map, which can be this one. */
  private compactInto(target: IdMap<V>): void {
    const { ids, items } = this;
    let count = 0;
    for (let at = this.start; at < items.length; at++) {
      if (items[at] === undefined) continue;
      target.ids[count] = ids[at]!;
      target.items[count++] = items[at];
    }
    // Shorten the arrays with `pop`, because setting their length would call into the V8 runtime.
    while (target.ids.length > count) {
      target.ids.pop();
      target.items.pop();
    }
    target.start = 0;
  }

  /** Returns the position of the first ID that is at least `id`. */
  private positionOf(id: number): number {
    const { ids } = this;
    let high = ids.length;
    if (high === 0 || ids[high - 1]! < id) return high;
    // IDs are distinct integers, so the ID can't be farther back than this. If they're consecutive, it's right there.
    let low = Math.max(0, high - 1 - (ids[high - 1]! - id));
    if (ids[low] === id) return low;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (ids[middle]! < id) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
