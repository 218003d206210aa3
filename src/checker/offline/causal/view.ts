/**
 * Checks one process's view: whether all writes and that process's reads can be ordered so that a given partial order
 * is respected and each read returns the last write before it. Causal memory (Ahamad et al. 1995), PRAM (Lipton &
 * Sandberg 1988), and all but one of the session guarantees require this of every process. They differ only in the
 * partial order.
 *
 * When the process's reads are ordered and their sources are known, saturation decides the question. If a write
 * precedes a read of the same key that returned a different write, it must also precede that write. We add such edges
 * until none are left (the HB relation of Bouajjani et al. 2017, generalized to any partial order).
 *
 * If the result has a cycle, or a write that precedes a read of the initial value, no valid order exists. Otherwise one
 * does: take the reads in order, and before each one, place its remaining predecessors in any topological order. The
 * read's source is then the last write to its key, because an added edge puts every other such write before the source.
 */
import { INITIAL, type Accesses } from "./accesses.ts";
import { withSources } from "./causal-order.ts";
import { Graph, jointsOf, type Edge } from "./graph.ts";
import type { Limits } from "./limits.ts";
import type { Pattern, Sources } from "./pattern.ts";

/** The input for checking one process's reads: the process, and the ordering constraints that it must observe. */
export interface View {
  readonly process: string;
  /**
   * The ordering constraints. The first nodes are the reads and writes, by index. Any further nodes are helpers, which
   * `standsFor` maps back to operations.
   */
  readonly graph: Graph;
  /** For each helper node in `graph`, the index of the read or write that it represents. */
  readonly standsFor: readonly number[];
  /** The process's own reads, in program order. */
  readonly reads: readonly number[];
}

/**
 * Checks whether all writes and one process's reads can be put in a valid order. Returns the violation that prevents
 * it, or null if they can.
 */
export function conflictIn(
  accesses: Accesses,
  sources: Sources,
  limits: Limits,
  view: View,
): Pattern | null {
  const { list } = accesses;
  const { graph, process } = view;
  const writes = new Map<string, number[]>();
  const reads = view.reads.filter((read) => sources[read]! >= INITIAL);
  for (const read of reads) writes.set(list[read]!.key, []);
  list.forEach((access, index) => {
    if (access.writes) writes.get(access.key)?.push(index);
  });
  const words = (graph.size + 31) >> 5;
  limits.requireMemory(Uint32Array.BYTES_PER_ELEMENT * graph.size * words);
  const past = new Uint32Array(graph.size * words);
  const has = (node: number, other: number) =>
    (past[node * words + (other >> 5)]! & (1 << (other & 31))) !== 0;
  const learn = (node: number, from: number) => {
    const [to, of] = [node * words, from * words];
    for (let i = 0; i < words; i++) past[to + i]! |= past[of + i]!;
    past[to + (from >> 5)]! |= 1 << (from & 31);
  };
  const toAccesses = (parts: readonly number[]) =>
    withSources(
      list,
      sources,
      parts.map((node) => (node < list.length ? node : view.standsFor[node - list.length]!)),
    );

  for (let round = 1; ; round++) {
    limits.spendSteps(past.length);
    const order = graph.sorted();
    if (order.length < graph.size) {
      const done = new Set(order);
      const suspects = graph.out
        .flat()
        .filter((edge) => !edge.program && !done.has(edge.from) && !done.has(edge.to));
      const inferred = suspects.filter((edge) => edge.round === round - 1);
      const cycle =
        graph.cycleThrough(inferred.slice(0, 64)) ??
        graph.cycleThrough(inferred) ??
        graph.cycleThrough(suspects)!;
      return { name: "CyclicHB", accesses: toAccesses(explained(graph, cycle)), process };
    }
    const rank = new Int32Array(graph.size);
    order.forEach((node, i) => {
      rank[node] = i;
      for (const { from } of graph.into[node]!) learn(node, from);
    });
    let inferred = 0;
    for (const read of reads) {
      const source = sources[read]!;
      const before = writes
        .get(list[read]!.key)!
        .filter((write) => write !== source && has(read, write));
      limits.spendSteps(before.length);
      limits.requireMemory(past.byteLength + graph.bytes);
      if (source === INITIAL) {
        const newer = before[0];
        if (newer === undefined) continue;
        const path = graph.path(newer, read)!;
        const parts = [newer, read, ...explained(graph, path)];
        return { name: "WriteHBInitRead", accesses: toAccesses(parts), read, newer, process };
      }
      // Handle the latest write first. Most of the others precede it, so they won't need their own edges.
      before.sort((a, b) => rank[b]! - rank[a]!);
      for (const write of before) {
        if (has(source, write)) continue;
        graph.add(write, source, false, round, read);
        learn(source, write);
        limits.spendSteps(words);
        inferred++;
      }
    }
    if (inferred === 0) return null;
  }
}

/**
 * Returns the nodes to mention when explaining a path or cycle. If the path uses an inferred edge, the result also
 * includes the nodes that justify that edge.
 */
function explained(graph: Graph, path: readonly Edge[]): readonly number[] {
  const parts = new Set<number>();
  const open: (readonly Edge[])[] = [path];
  const seen = new Set<Edge>();
  for (let next = open.pop(); next; next = open.pop()) {
    for (const node of jointsOf(next)) parts.add(node);
    for (const edge of next) {
      if (edge.because < 0 || seen.has(edge)) continue;
      seen.add(edge);
      parts.add(edge.because);
      open.push(graph.path(edge.from, edge.because, edge.round)!);
    }
  }
  return [...parts];
}

/** The reads of each process, in program order. */
export function readsOfEach({ list, processes }: Accesses): ReadonlyMap<string, readonly number[]> {
  const reads = new Map<string, number[]>(processes.map((process) => [process, []]));
  list.forEach((access, index) => {
    if (!access.writes) reads.get(access.process)!.push(index);
  });
  return reads;
}

/**
 * Checks, for each process, that some valid order of the writes explains its reads. Returns the first violation, or
 * null if there is none.
 */
export function firstConflict(
  accesses: Accesses,
  sources: Sources,
  limits: Limits,
  given: (process: string, reads: readonly number[]) => { graph: Graph; standsFor?: number[] },
): Pattern | null {
  for (const [process, reads] of readsOfEach(accesses)) {
    if (reads.length === 0) continue;
    const { graph, standsFor = [] } = given(process, reads);
    const conflict = conflictIn(accesses, sources, limits, { process, graph, standsFor, reads });
    if (conflict) return conflict;
  }
  return null;
}
