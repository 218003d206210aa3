import { monotonicReads } from "../sessions/monotonic-reads.ts";
import { readYourWrites } from "../sessions/read-your-writes.ts";
import type { Accesses } from "./accesses.ts";
import { Graph } from "./graph.ts";
import type { Limits } from "./limits.ts";
import type { Pattern, Sources } from "./pattern.ts";
import { firstConflict } from "./view.ts";

/**
 * Checks PRAM, also called FIFO consistency (Lipton & Sandberg 1988): for each process, some order of all writes
 * respects every process's program order and explains that process's reads. Other processes' reads impose no
 * constraints.
 */
export function pram(accesses: Accesses, sources: Sources, limits: Limits): Pattern | null {
  // Check two weaker guarantees first, because their violations are easier to explain.
  const simpler = readYourWrites(accesses, sources) ?? monotonicReads(accesses, sources);
  if (simpler) return simpler;
  return firstConflict(accesses, sources, limits, (_process, reads) => {
    const graph = new Graph(accesses.list.length);
    accesses.list.forEach(({ previous }, index) => {
      if (previous >= 0) graph.add(previous, index, true);
    });
    for (const read of reads) if (sources[read]! >= 0) graph.add(sources[read]!, read, false);
    return { graph };
  });
}
