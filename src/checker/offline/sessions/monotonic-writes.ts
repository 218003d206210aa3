import type { Accesses } from "../causal/accesses.ts";
import { Graph } from "../causal/graph.ts";
import type { Limits } from "../causal/limits.ts";
import type { Pattern, Sources } from "../causal/pattern.ts";
import { firstConflict } from "../causal/view.ts";
import { inOrder } from "./in-order.ts";
import { monotonicReads } from "./monotonic-reads.ts";

/**
 * Checks monotonic writes (Terry et al. 1994; Viotti & Vukolić 2016, §3.2): for each process, all writes and that
 * process's reads can be ordered so that its reads and every process's writes stay in program order, and each read
 * returns the last write before it. The check includes monotonic reads, because only a process that reads in order can
 * observe the order of writes.
 */
export function monotonicWrites(
  accesses: Accesses,
  sources: Sources,
  limits: Limits,
): Pattern | null {
  const { list } = accesses;
  const simpler = monotonicReads(accesses, sources);
  if (simpler) return simpler;
  return firstConflict(accesses, sources, limits, (_process, reads) => {
    const graph = new Graph(list.length);
    inOrder(graph, sources, reads);
    const last = new Map<string, number>();
    list.forEach((access, index) => {
      if (!access.writes) return;
      const before = last.get(access.process);
      if (before !== undefined) graph.add(before, index, true);
      if (!access.open) last.set(access.process, index);
    });
    return { graph };
  });
}
