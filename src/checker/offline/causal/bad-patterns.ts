/**
 * Checks causal consistency and causal convergence by looking for forbidden patterns (Bouajjani, Enea, Guerraoui &
 * Hamza, "On verifying causal consistency", POPL 2017, tables 2 and 3). Once we know which write each read saw, a
 * history satisfies a model exactly when it has none of that model's patterns.
 */
import { INITIAL, type Accesses } from "./accesses.ts";
import {
  causalOrder,
  causalPath,
  lastSeen,
  withSources,
  type CausalOrder,
} from "./causal-order.ts";
import { Graph, jointsOf } from "./graph.ts";
import type { Limits } from "./limits.ts";
import type { Pattern, Sources } from "./pattern.ts";

/** Checks causal consistency (CC): no read returns a value that was overwritten in its causal past. */
export function causal(accesses: Accesses, sources: Sources, limits: Limits): Pattern | null {
  const order = causalOrder(accesses, sources, limits);
  return "name" in order ? order : staleRead(accesses, sources, order);
}

/**
 * Checks causal convergence (CCv): CC holds, and there is a single order of conflicting writes in which each read
 * returns the last write in its causal past.
 */
export function causalConvergence(
  accesses: Accesses,
  sources: Sources,
  limits: Limits,
): Pattern | null {
  const order = causalOrder(accesses, sources, limits);
  if ("name" in order) return order;
  return staleRead(accesses, sources, order) ?? cyclicConflict(accesses, sources, limits, order);
}

/**
 * Looks for a stale read: one that ignores a write that causally precedes it. The read returns either the initial value
 * (the WriteCOInitRead pattern) or an overwritten value (WriteCORead).
 */
function staleRead({ list }: Accesses, sources: Sources, order: CausalOrder): Pattern | null {
  for (let read = 0; read < list.length; read++) {
    const { writes, key } = list[read]!;
    if (writes) continue;
    const source = sources[read]!;
    for (const ofChain of order.writes.get(key) ?? []) {
      const newer = lastSeen(order, ofChain, read);
      if (newer === undefined || newer === source) continue;
      if (source === INITIAL) {
        const path = causalPath(order, newer, read);
        return {
          name: "WriteCOInitRead",
          accesses: withSources(list, sources, path),
          read,
          newer,
        };
      }
      if (!order.before(source, newer)) continue;
      const path = [...causalPath(order, source, newer), ...causalPath(order, newer, read)];
      return {
        name: "WriteCORead",
        accesses: withSources(list, sources, path),
        read,
        newer,
      };
    }
  }
  return null;
}

/**
 * Looks for reads that disagree about the order of conflicting writes (the CyclicCF pattern). If a read has two writes
 * in its causal past, the one it didn't return must be ordered before the one it did. Only the latest such write from
 * each process needs an edge, because the earlier ones precede it.
 */
function cyclicConflict(
  accesses: Accesses,
  sources: Sources,
  limits: Limits,
  order: CausalOrder,
): Pattern | null {
  const { list } = accesses;
  const graph = new Graph(list.length);
  for (const edges of order.graph.out)
    for (const { from, to, program } of edges) graph.add(from, to, program);
  list.forEach(({ writes, key }, read) => {
    const source = sources[read]!;
    if (writes || source < 0) return;
    limits.requireMemory(graph.bytes);
    for (const ofChain of order.writes.get(key)!) {
      const other = lastSeen(order, ofChain, read);
      if (other !== undefined && other !== source && !order.before(other, source))
        graph.add(other, source, false, 1, read);
    }
  });
  const sorted = graph.sorted();
  if (sorted.length === list.length) return null;
  const done = new Set(sorted);
  const conflicts = graph.out
    .flat()
    .filter((edge) => edge.because >= 0 && !done.has(edge.from) && !done.has(edge.to));
  const cycle = graph.cycleThrough(conflicts.slice(0, 64)) ?? graph.cycleThrough(conflicts)!;
  const parts = [...jointsOf(cycle)];
  for (const { from, because } of cycle)
    if (because >= 0) parts.push(because, ...causalPath(order, from, because));
  return { name: "CyclicCF", accesses: withSources(list, sources, parts) };
}
