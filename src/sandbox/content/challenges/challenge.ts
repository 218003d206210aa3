/** The shape of a challenge. Times are in simulated seconds unless a field says otherwise. */
import { SECOND, type Micros } from "../../../sim/time.ts";
import type { Kind } from "../../design/kinds.ts";
import type { Goal } from "../goals.ts";

/** In a route, these stand for the design's only store and its only queue or log, whatever their names and kinds. */
export const STORE = "the store";
export const BROKER = "a queue or a log";

export interface ChallengeGoal extends Goal {
  /** What usually makes a design miss this goal. It's general, because it doesn't depend on the run. */
  readonly why: string;
  /** The ID of the lesson that teaches it. */
  readonly lesson: string;
}

/**
 * The node that a fault hits. It's chosen during the run, so names and spare nodes can't attract or avoid the fault.
 *
 * - `leader`: The store's leader, or its busiest node if it has none. The fault waits up to five seconds for an
 *   asynchronous primary to have writes that its replicas don't.
 * - `cache`: The cache node with the most hits. Without a cache, the fault is skipped.
 * - `instanceOf`: That component's busiest node. For a service, the fault waits up to a second for an instance
 *   that is working on one request and waiting for another's call.
 */
export type Victim = "leader" | "cache" | { readonly instanceOf: string };

/** Something that the test does. A fault without `until` lasts for the rest of the run. */
export type TestEvent = { readonly at: number } & (
  | { readonly type: "set"; readonly setting: string; readonly value: string }
  | { readonly type: "crash" | "pause"; readonly victim: Victim; readonly until?: number }
  /** Delays the messages that one of the store's followers gets from the other nodes. */
  | { readonly type: "lag"; readonly by: string; readonly until: number }
  /** Cuts the leader's region off from the other regions. Users can still reach every region. */
  | { readonly type: "isolate"; readonly until: number }
);

export interface Challenge {
  readonly id: string;
  readonly title: string;
  /** The task, as one imperative sentence without a period. */
  readonly task: string;
  readonly story: string;
  /** The load and the faults in words, in order of time. */
  readonly schedule: readonly string[];
  /** The script lines of the naive design. Its users, regions, and fixed settings are imposed on every solution. */
  readonly start: readonly string[];
  /** How long users send requests. The run then continues for {@link DRAIN}, so that those requests can finish. */
  readonly duration: number;
  /** The changes of load and the faults, in order of time. */
  readonly events: readonly TestEvent[];
  /** Each route lists what every request must pass through, in order, unless a cache answers it. */
  readonly routes: readonly (readonly string[])[];
  /** The wires that a solution must keep, as pairs of names. */
  readonly keepsWires?: readonly (readonly [from: string, to: string])[];
  /** The kinds that a solution can't add, or `all`, with a sentence that says why. */
  readonly forbids?: Readonly<Partial<Record<Kind | "all", string>>>;
  readonly goals: readonly ChallengeGoal[];
  /** The most that a solution can cost on average, in dollars per hour. */
  readonly budget: number;
  /** Each hint gives away more than the one before it. */
  readonly hints: readonly string[];
}

/** How long a test continues after the last request, in simulated µs. */
const DRAIN = 3 * SECOND;

/** Returns when a challenge's test ends, in simulated µs. */
export function endOf({ duration }: Challenge): Micros {
  return duration * SECOND + DRAIN;
}

/** A design solves a challenge if it meets every goal on all of these seeds. */
export const SEEDS = [1, 2, 3] as const;

/** Returns a challenge's goals, followed by its budget as a goal. */
export function goalsOf({ goals, budget }: Challenge): readonly ChallengeGoal[] {
  return [
    ...goals,
    {
      measure: "cost",
      label: `Budget: $${budget} per hour`,
      atMost: budget,
      why: "A store’s node costs $3 per hour, and any other node costs $1. The test averages the cost over the run.",
      lesson: "load-balancing",
    },
  ];
}
