import type { Accesses } from "../causal/accesses.ts";
import { Graph } from "../causal/graph.ts";
import type { Limits } from "../causal/limits.ts";
import type { Pattern, Sources } from "../causal/pattern.ts";
import { firstConflict } from "../causal/view.ts";
import { inOrder } from "./in-order.ts";
import { monotonicReads } from "./monotonic-reads.ts";

/**
 * Checks writes follow reads, also called session causality (Terry et al. 1994; Viotti & Vukolić 2016, §3.2): for each
 * process, all writes and that process's reads can be ordered so that its reads stay in program order, each read
 * returns the last write before it, and every write follows the writes that its writer had read. The check includes
 * monotonic reads, because only a process that reads in order can observe a violation.
 *
 * An auxiliary node represents everything a process has read so far. It follows the sources and precedes the process's
 * later writes, which keeps the number of edges linear instead of quadratic.
 */
export function writesFollowReads(
  accesses: Accesses,
  sources: Sources,
  limits: Limits,
): Pattern | null {
  const { list } = accesses;
  const simpler = monotonicReads(accesses, sources);
  if (simpler) return simpler;
  const standsFor = list.flatMap((access, index) => (access.writes ? [] : [index]));
  return firstConflict(accesses, sources, limits, (_process, reads) => {
    const graph = new Graph(list.length + standsFor.length);
    inOrder(graph, sources, reads);
    const known = new Map<string, number>();
    let node = list.length;
    list.forEach((access, index) => {
      const before = known.get(access.process);
      if (access.writes) {
        if (before !== undefined) graph.add(before, index, true);
        return;
      }
      if (before !== undefined) graph.add(before, node, true);
      if (sources[index]! >= 0) graph.add(sources[index]!, node, false);
      known.set(access.process, node++);
    });
    return { graph, standsFor };
  });
}
