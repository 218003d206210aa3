/**
 * An edge that says one operation must precede another. The checker infers new edges in rounds, so each inferred edge
 * can be explained by edges from earlier rounds.
 */
export interface Edge {
  readonly from: number;
  readonly to: number;
  /**
   * True if the edge links two operations of one process in program order. Explanations show only the ends of a series
   * of such edges.
   */
  readonly program: boolean;
  /** The round in which the edge was inferred, or 0 for an edge in the initial graph. */
  readonly round: number;
  /** The read that the edge was inferred from, or -1 for an edge in the initial graph. */
  readonly because: number;
}

/** The estimated size of an edge in bytes, including its entries in both adjacency lists. */
const EDGE_BYTES = 100;

export class Graph {
  /** The estimated memory used by the edges. */
  bytes = 0;
  readonly size: number;
  readonly out: Edge[][];
  readonly into: Edge[][];

  constructor(size: number) {
    this.size = size;
    this.out = Array.from({ length: size }, () => []);
    this.into = Array.from({ length: size }, () => []);
  }

  add(from: number, to: number, program: boolean, round = 0, because = -1): void {
    const edge = { from, to, program, round, because };
    this.bytes += EDGE_BYTES;
    this.out[from]!.push(edge);
    this.into[to]!.push(edge);
  }

  /** Returns the nodes in topological order. The result has fewer than `size` nodes if the graph has a cycle. */
  sorted(): number[] {
    const waiting = this.into.map((edges) => edges.length);
    const order: number[] = [];
    for (let node = 0; node < this.size; node++) if (waiting[node] === 0) order.push(node);
    for (let i = 0; i < order.length; i++)
      for (const { to } of this.out[order[i]!]!) if (--waiting[to]! === 0) order.push(to);
    return order;
  }

  /**
   * Finds a path from `from` to `to` with the fewest edges, not counting program order edges. Returns null if there is
   * no path. Ignores edges that were inferred in round `before` or later.
   */
  path(from: number, to: number, before = Infinity): readonly Edge[] | null {
    const reached: (Edge | null | undefined)[] = [];
    const settled = new Uint8Array(this.size);
    reached[from] = null;
    let level = [from];
    while (level.length > 0) {
      const next: number[] = [];
      for (let node = level.pop(); node !== undefined; node = level.pop()) {
        if (settled[node]) continue;
        settled[node] = 1;
        if (node === to) return this.#backFrom(to, reached);
        for (const edge of this.out[node]!) {
          if (edge.round >= before || settled[edge.to]) continue;
          if (edge.program) {
            reached[edge.to] = edge;
            level.push(edge.to);
          } else {
            reached[edge.to] ??= edge;
            next.push(edge.to);
          }
        }
      }
      level = next;
    }
    return null;
  }

  #backFrom(to: number, reached: readonly (Edge | null | undefined)[]): Edge[] {
    const edges: Edge[] = [];
    for (let edge = reached[to]; edge; edge = reached[edge.from]) edges.unshift(edge);
    return edges;
  }

  /** Returns a short cycle through one of the given edges, or null if none of them is on a cycle. */
  cycleThrough(edges: readonly Edge[]): readonly Edge[] | null {
    let best: readonly Edge[] | null = null;
    for (const edge of edges) {
      const back = this.path(edge.to, edge.from);
      if (back && (!best || bindingEdges(back) + 1 < bindingEdges(best))) best = [edge, ...back];
    }
    return best;
  }
}

function bindingEdges(path: readonly Edge[]): number {
  return path.filter((edge) => !edge.program).length;
}

/**
 * Returns the nodes of a path or cycle that an explanation must mention. Where the path follows one process's program
 * order, omits the nodes in between.
 */
export function jointsOf(path: readonly Edge[]): readonly number[] {
  const joints = new Set<number>();
  const ends = path.length > 0 && path[0]!.from !== path.at(-1)!.to;
  for (const edge of path) {
    if (edge.program) continue;
    joints.add(edge.from);
    joints.add(edge.to);
  }
  if (ends) joints.add(path[0]!.from).add(path.at(-1)!.to);
  return [...joints];
}
