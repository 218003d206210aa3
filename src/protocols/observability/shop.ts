/** The shop's call graph, and the fault that a seed hides in it. */
import { MILLISECOND, SECOND, type NodeId } from "#sdk";

/** The service that clients ask. */
export const FRONT = "web";
/** The node that collects the telemetry. */
export const OPS = "ops";

/** Which services each one calls for an order, one after the other. */
export const CALLS: Readonly<Record<NodeId, readonly NodeId[]>> = {
  web: ["cart", "pay"],
  cart: ["db"],
  db: [],
  pay: ["bank"],
  bank: [],
};
export const SERVICES = Object.keys(CALLS);

/** What a faulty version does: it takes long, answers with an error, or makes its call many times. */
export type Bug = "slow" | "fails" | "repeats";

/** From when on the bug strikes (local µs), in which share of the calls, and how hard. */
export const BUG = { from: 5 * SECOND, share: 0.4, delay: 800 * MILLISECOND, repeats: 6 };

export type Fault = readonly [culprit: NodeId, bug: Bug];

/** Neighbours have different culprits. */
const FAULTS: readonly Fault[] = [
  ["db", "fails"],
  ["cart", "slow"],
  ["bank", "fails"],
  ["pay", "repeats"],
  ["db", "slow"],
  ["web", "fails"],
  ["pay", "slow"],
  ["cart", "fails"],
  ["bank", "slow"],
  ["cart", "repeats"],
  ["pay", "fails"],
  ["web", "slow"],
];

export const faultOf = (seed: number): Fault => FAULTS[seed % FAULTS.length]!;
