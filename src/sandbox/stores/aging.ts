/** An immutable map that forgets its oldest entries, so that a long run uses bounded memory. */
import { persistentMap, type PersistentMap } from "#sdk";

/** A map that always has its newest {@link GENERATION} entries, and never more than twice as many. */
export interface Aging<V> {
  readonly newer: PersistentMap<V>;
  readonly older: PersistentMap<V>;
  readonly added: number;
}

const GENERATION = 25_000;
export const NOTHING: Aging<never> = { newer: null, older: null, added: 0 };

export function find<V>({ newer, older }: Aging<V>, key: string): V | undefined {
  return persistentMap.get(newer, key) ?? persistentMap.get(older, key);
}

export function add<V>({ newer, older, added }: Aging<V>, key: string, value: V): Aging<V> {
  const map = persistentMap.set(newer, key, value);
  return added < GENERATION
    ? { newer: map, older, added: added + 1 }
    : { newer: null, older: map, added: 0 };
}
