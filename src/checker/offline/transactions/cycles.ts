/**
 * The dependency cycles that isolation levels forbid, classified by edge type (Adya, Liskov & O'Neil 2000). G-single is
 * from Adya 1999, §4.2; G-nonadjacent, which snapshot isolation also forbids, is from Cerone & Gotsman 2018; and the
 * real-time variants are from Kingsbury & Alvaro 2020.
 */
import type { Dependency, Kind } from "./dependencies.ts";
import type { DependencyGraph } from "./dependency-graph.ts";
import type { AnomalyProof, Level } from "./result.ts";
import type { Transactions } from "./transaction.ts";

interface Phenomenon {
  readonly anomaly: string;
  readonly level: Level;
  readonly find: (graph: DependencyGraph) => readonly Dependency[] | null;
}

function only(anomaly: string, level: Level, ...kinds: readonly Kind[]): Phenomenon {
  return { anomaly, level, find: (graph) => graph.cycle(kinds) };
}

/**
 * The kinds of forbidden cycles, in the order they are checked. Each entry assumes that the earlier kinds weren't
 * found.
 */
const PHENOMENA: readonly Phenomenon[] = [
  only("G0", "read-uncommitted", "ww"),
  only("G1c", "read-committed", "ww", "wr"),
  {
    anomaly: "G-single",
    level: "snapshot-isolation",
    find: (graph) => graph.cycleWithOne("rw", ["ww", "wr"]),
  },
  {
    anomaly: "G-nonadjacent",
    level: "snapshot-isolation",
    find: (graph) => graph.cycleWithApart(),
  },
  only("G2-item", "serializable", "ww", "wr", "rw"),
  only("G0-realtime", "strict-serializable", "ww", "rt"),
  only("G1c-realtime", "strict-serializable", "ww", "wr", "rt"),
  {
    anomaly: "G-single-realtime",
    level: "strict-serializable",
    find: (graph) => graph.cycleWithOne("rw", ["ww", "wr", "rt"]),
  },
  only("G2-item-realtime", "strict-serializable", "ww", "wr", "rw", "rt"),
];

/**
 * The kinds of forbidden cycles that involve session order (Daudjee & Salem 2006), using Elle's names. Check these only
 * after ruling out the forbidden cycles that have no session edges.
 */
export const IN_SESSIONS: readonly Phenomenon[] = [
  only("G0-process", "snapshot-isolation", "ww", "so"),
  only("G1c-process", "snapshot-isolation", "ww", "wr", "so"),
  {
    anomaly: "G-single-process",
    level: "snapshot-isolation",
    find: (graph) => graph.cycleWithOne("rw", ["ww", "wr", "so"]),
  },
  {
    anomaly: "G-nonadjacent-process",
    level: "snapshot-isolation",
    find: (graph) => graph.cycleWithApart(),
  },
];

/**
 * Returns the first dependency cycle in the graph that one of the given isolation levels forbids, or null if there is
 * none.
 */
export function firstCycle(
  { list }: Transactions,
  graph: DependencyGraph,
  levels: readonly Level[],
  phenomena = PHENOMENA,
): AnomalyProof | null {
  if (graph.serialOrder([...list.keys()])) return null;
  for (const { anomaly, level, find } of phenomena) {
    if (!levels.includes(level)) continue;
    const cycle = find(graph);
    if (!cycle) continue;
    const ids = cycle.flatMap(({ from, to, proof }) => [list[from]!.id, list[to]!.id, ...proof]);
    return { anomaly, level, ids: [...new Set(ids)], cycle };
  }
  return null;
}
