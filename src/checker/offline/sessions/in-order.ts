import type { Graph } from "../causal/graph.ts";
import type { Sources } from "../causal/pattern.ts";

/**
 * Adds graph edges that keep a process's reads in program order and put each read after the write that it read from.
 */
export function inOrder(graph: Graph, sources: Sources, reads: readonly number[]): void {
  reads.forEach((read, i) => {
    if (i > 0) graph.add(reads[i - 1]!, read, true);
    if (sources[read]! >= 0) graph.add(sources[read]!, read, false);
  });
}
