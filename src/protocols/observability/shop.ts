/** Defines the shop's call graph and the fault that each seed hides in it. */
import { MILLISECOND, SECOND, type NodeId } from "#sdk";

/** The service that clients send their orders to. */
export const FRONT = "web";
/** The node that collects the telemetry. */
export const OPS = "ops";

/** The services that each service calls for an order, in sequence. */
export const CALLS: Readonly<Record<NodeId, readonly NodeId[]>> = {
  web: ["cart", "pay"],
  cart: ["db"],
  db: [],
  pay: ["bank"],
  bank: [],
};
export const SERVICES = Object.keys(CALLS);

/** Each service's picture. */
export const EMBLEMS: Readonly<Record<NodeId, string>> = {
  web: "globe-with-meridians",
  cart: "shopping-cart",
  db: "file-cabinet",
  pay: "credit-card",
  bank: "bank",
};

/** The ways in which a buggy service misbehaves: it runs slowly, returns an error, or repeats its call. */
export type Bug = "slow" | "fails" | "repeats";

/** When the bug starts (local µs), the fraction of calls that it affects, and how severe it is. */
export const BUG = { from: 5 * SECOND, probability: 0.4, delay: 800 * MILLISECOND, repeats: 6 };

export type Fault = readonly [culprit: NodeId, bug: Bug];

/** Consecutive entries have different culprits, so the next seed always gives a new case. */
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
