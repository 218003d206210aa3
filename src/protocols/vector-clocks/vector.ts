/** Vector clocks as pure functions. They compare as version vectors do. */
import { covers, join, type NodeId } from "#sdk";

/** For each process, how many of its events are known. */
export type Vector = Readonly<Record<NodeId, number>>;

export const zero = (processes: readonly NodeId[]): Vector =>
  Object.fromEntries(processes.toSorted().map((id) => [id, 0]));

/** The clock of a process's next event. A receipt knows what its process knew and what the sender knew. */
export function next(process: NodeId, own: Vector, stamp: Vector = own): Vector {
  const known = join(own, stamp);
  return { ...known, [process]: known[process]! + 1 };
}

/** u < v: no entry is higher, and at least one is lower. */
export const isLess = (u: Vector, v: Vector): boolean => covers(v, u) && !covers(u, v);

/** `2,0,1`: the entries in the order of the processes' names, as every vector has them. */
export const formatVector = (vector: Vector): string => Object.values(vector).join(",");
