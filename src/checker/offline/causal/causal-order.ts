/**
 * Causal order: the transitive closure of program order and the reads-from relation (Ahamad, Neiger, Burns, Kohli &
 * Hutto 1995). It is stored as one vector clock per access.
 */
import { INITIAL, type Access, type Accesses } from "./accesses.ts";
import { Graph, jointsOf } from "./graph.ts";
import type { Limits } from "./limits.ts";
import type { Pattern, Sources } from "./pattern.ts";

export interface CausalOrder {
  readonly graph: Graph;
  /**
   * For each read or write, the index of the vector clock entry that counts it. The operations that share an entry form
   * a chain. Each process is one chain, except that a write with an unknown outcome gets a chain of its own.
   */
  readonly chain: readonly number[];
  /** For each read or write, its 0-based position in its chain (usually the sequence of its process's operations). */
  readonly step: readonly number[];
  /** Returns one entry of the vector clock of `access`: how many operations in `chain` causally precede it. */
  seen(access: number, chain: number): number;
  before(a: number, b: number): boolean;
  /**
   * For each key, its writes in program order, grouped by process. Each write with an unknown outcome forms its own
   * group.
   */
  readonly writes: ReadonlyMap<string, readonly (readonly number[])[]>;
}

/** Builds the graph of program order and reads-from edges. */
export function causesOf({ list }: Accesses, sources: Sources): Graph {
  const graph = new Graph(list.length);
  list.forEach((access, index) => {
    if (access.previous >= 0) graph.add(access.previous, index, true);
    if (!access.writes && sources[index]! >= 0) graph.add(sources[index]!, index, false);
  });
  return graph;
}

/**
 * Computes the causal order. If an operation would causally precede itself, returns that cycle as a violation (the
 * CyclicCO pattern).
 */
export function causalOrder(
  accesses: Accesses,
  sources: Sources,
  limits: Limits,
): CausalOrder | Pattern {
  const { list } = accesses;
  const graph = causesOf(accesses, sources);
  const order = graph.sorted();
  if (order.length < list.length) {
    const done = new Set(order);
    const readsFrom = list.flatMap((access, index) =>
      access.writes || done.has(index) ? [] : graph.into[index]!.filter((edge) => !edge.program),
    );
    const cycle = graph.cycleThrough(readsFrom.slice(0, 64)) ?? graph.cycleThrough(readsFrom)!;
    return { name: "CyclicCO", accesses: jointsOf(cycle) };
  }

  const chainOf = new Map(accesses.processes.map((process, i) => [process, i]));
  let chains = chainOf.size;
  const length: number[] = [];
  const chain: number[] = [];
  const step: number[] = [];
  const writes = new Map<string, number[][]>();
  const listOf = new Map<string, number[]>();
  list.forEach((access, index) => {
    const mine = access.open ? chains++ : chainOf.get(access.process)!;
    chain.push(mine);
    step.push(length[mine] ?? 0);
    length[mine] = (length[mine] ?? 0) + 1;
    if (!access.writes) return;
    const known = listOf.get(`${mine} ${access.key}`);
    if (known) {
      known.push(index);
      return;
    }
    const first = [index];
    listOf.set(`${mine} ${access.key}`, first);
    const lists = writes.get(access.key);
    if (lists) lists.push(first);
    else writes.set(access.key, [first]);
  });

  limits.requireMemory(Int32Array.BYTES_PER_ELEMENT * list.length * chains);
  limits.spendSteps(list.length * chains);
  const clocks = new Int32Array(list.length * chains);
  for (const index of order) {
    const base = index * chains;
    for (const { from } of graph.into[index]!) {
      for (let c = 0; c < chains; c++) {
        const known = clocks[from * chains + c]!;
        if (known > clocks[base + c]!) clocks[base + c] = known;
      }
      const reached = base + chain[from]!;
      if (step[from]! + 1 > clocks[reached]!) clocks[reached] = step[from]! + 1;
    }
  }
  const seen = (access: number, c: number) => clocks[access * chains + c]!;
  return {
    graph,
    chain,
    step,
    seen,
    before: (a, b) => seen(b, chain[a]!) > step[a]!,
    writes,
  };
}

/**
 * Returns the last write in `list` that causally precedes the operation `access`, or undefined if none does. `list`
 * holds writes from one process, in program order.
 */
export function lastSeen(
  order: CausalOrder,
  list: readonly number[],
  access: number,
): number | undefined {
  const seen = order.seen(access, order.chain[list[0]!]!);
  let low = 0;
  let high = list.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (order.step[list[middle]!]! < seen) low = middle + 1;
    else high = middle;
  }
  return list[low - 1];
}

/**
 * Returns the operations on a causal path from `from` to `to`, including both ends. Where the path follows one
 * process's program order, omits the operations in between.
 */
export function causalPath(order: CausalOrder, from: number, to: number): readonly number[] {
  return jointsOf(order.graph.path(from, to)!);
}

/**
 * Returns the given operation indexes plus, for each read, the index of the write that it saw. Evidence of a violation
 * is incomplete without those writes.
 */
export function withSources(
  list: readonly Access[],
  sources: Sources,
  indexes: Iterable<number>,
): readonly number[] {
  const all = new Set(indexes);
  for (const index of [...all])
    if (!list[index]!.writes && sources[index]! > INITIAL) all.add(sources[index]!);
  return [...all];
}
