/**
 * An immutable map with string keys, stored as a hash trie (Bagwell 2001). An update copies about log₁₆ n small arrays
 * and shares the rest, so a store can hold many keys and still be checkpointed for free. The trie is plain data, and its
 * shape depends only on its keys, so equal maps hash and compare as equal. It has no deletion.
 */
import { fingerprint } from "../../sim/random.ts";

/** One entry. `next` links the entries whose keys have the same hash, in order of their keys. */
interface Leaf<V> {
  readonly hash: number;
  readonly key: string;
  readonly value: V;
  readonly next: Leaf<V> | null;
}

interface Branch<V> {
  readonly children: readonly PersistentMap<V>[];
}

/** The empty map is null. */
export type PersistentMap<V> = Leaf<V> | Branch<V> | null;

const BITS = 4;
const MASK = (1 << BITS) - 1;
const NO_CHILDREN: readonly null[] = Array.from({ length: MASK + 1 }, () => null);

/** Returns the value of a key, or undefined if the map doesn't have it. */
export function get<V>(map: PersistentMap<V>, key: string): V | undefined {
  const hash = fingerprint(key);
  let node = map;
  for (let shift = 0; node !== null && "children" in node; shift += BITS)
    node = node.children[(hash >>> shift) & MASK]!;
  while (node !== null && node.key !== key) node = node.next;
  return node?.value;
}

/** Returns a map in which `key` has this value. The given map is unchanged. */
export function set<V>(map: PersistentMap<V>, key: string, value: V): PersistentMap<V> {
  return insert(map, { hash: fingerprint(key), key, value, next: null }, 0);
}

function insert<V>(node: PersistentMap<V>, leaf: Leaf<V>, shift: number): PersistentMap<V> {
  if (node === null) return leaf;
  if (!("children" in node) && node.hash === leaf.hash) return chain(node, leaf);
  const children: PersistentMap<V>[] = ("children" in node ? node.children : NO_CHILDREN).slice();
  if (!("children" in node)) children[(node.hash >>> shift) & MASK] = node;
  const index = (leaf.hash >>> shift) & MASK;
  children[index] = insert(children[index]!, leaf, shift + BITS);
  return { children };
}

function chain<V>(first: Leaf<V> | null, leaf: Leaf<V>): Leaf<V> {
  if (first !== null && first.key < leaf.key) return { ...first, next: chain(first.next, leaf) };
  const next = first?.key === leaf.key ? first.next : first;
  return next === null ? leaf : { ...leaf, next };
}

/** Yields every key with its value, in an order that depends only on the keys. */
export function* entries<V>(map: PersistentMap<V>): Generator<readonly [string, V]> {
  if (map !== null && "children" in map) for (const child of map.children) yield* entries(child);
  else for (let leaf = map; leaf !== null; leaf = leaf.next) yield [leaf.key, leaf.value];
}
