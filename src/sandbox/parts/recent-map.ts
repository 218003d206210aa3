import { Mutable } from "#sdk";

/**
 * A map of immutable values that forgets its oldest entries, so that a long run uses bounded memory. It always has at
 * least the `capacity` entries that were set most recently. Checkpoints share all but the newest generation.
 */
export class RecentMap<K, V> extends Mutable {
  private newest = new Map<K, V>();
  /** The full generations, newest first. The plain object tells the copier to share them. */
  private older: { readonly maps: readonly ReadonlyMap<K, V>[] } = { maps: [] };

  constructor(private readonly capacity: number) {
    super();
  }

  get(key: K): V | undefined {
    let value = this.newest.get(key);
    const { maps } = this.older;
    for (let i = 0; value === undefined && i < maps.length; i++) value = maps[i]!.get(key);
    return value;
  }

  set(key: K, value: V): void {
    if (this.newest.set(key, value).size < this.capacity / GENERATIONS) return;
    this.older = { maps: [this.newest, ...this.older.maps].slice(0, GENERATIONS) };
    this.newest = new Map();
  }
}

const GENERATIONS = 4;
