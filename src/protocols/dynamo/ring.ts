/**
 * Key placement. Walking the ring from a key's hash gives its preference list (DeCandia 2007 §4.2 and §4.3). The first
 * N nodes are the key's home replicas, and the rest can act as stand-ins.
 */
import { fingerprint, type NodeId } from "#sdk";

export function preferenceList(key: string, ring: readonly NodeId[]): readonly NodeId[] {
  const start = (fingerprint(key) >>> 0) % ring.length;
  return [...ring.slice(start), ...ring.slice(0, start)];
}

/** Returns a key's N home replicas. */
export function homeOf(key: string, ring: readonly NodeId[], n: number): readonly NodeId[] {
  return preferenceList(key, ring).slice(0, n);
}
