/** Vector clocks as pure functions. They are compared in the same way as version vectors. */
import { covers, join, type NodeId } from "#sdk";

/** The number of each process's events in a causal history. */
export type Vector = Readonly<Record<NodeId, number>>;

export const zero = (processes: readonly NodeId[]): Vector =>
  Object.fromEntries(processes.toSorted().map((id) => [id, 0]));

/** Returns the timestamp of a process's next event. A receive event also passes the message's `stamp`. */
export function next(process: NodeId, own: Vector, stamp: Vector = own): Vector {
  const known = join(own, stamp);
  return { ...known, [process]: known[process]! + 1 };
}

/** Returns whether u < v: no entry of u is higher, and at least one is lower. */
export const isLess = (u: Vector, v: Vector): boolean => covers(v, u) && !covers(u, v);

/** Formats a vector as `2,0,1`, with its entries in order of process ID. */
export const formatVector = (vector: Vector): string => Object.values(vector).join(",");
