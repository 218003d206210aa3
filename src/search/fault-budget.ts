import type { Scenario } from "../sim/scenario.ts";

/**
 * The maximum number of each kind of intervention that a search may add to one run. Repairs (restart, resume, heal, and
 * making a node honest) are free. A null budget means {@link neutralFaultBudget}.
 */
export interface FaultBudget {
  /** The maximum number of node crashes. */
  readonly crashes: number;
  /** The maximum number of link cuts. A cut counts once, whether it affects one direction or both. */
  readonly cuts: number;
  readonly partitions: number;
  readonly pauses: number;
  /** The maximum number of dropped messages. */
  readonly drops: number;
  /** The maximum number of duplicated messages. */
  readonly duplicates: number;
  /** The maximum number of messages to delay or deliver early. */
  readonly delays: number;
  /** The maximum number of changes to clock rates. Each stays within the drift that the lesson's fault model allows. */
  readonly drifts: number;
  /** The maximum number of timers to fire early. */
  readonly fires: number;
  /** The maximum number of client requests. */
  readonly requests: number;
  /** The maximum number of nodes to make Byzantine. */
  readonly betrayals: number;
}

/** The keys of a fault budget, in the order that the search form lists them. */
export const FAULT_BUDGETS: readonly (keyof FaultBudget)[] = [
  "crashes",
  "cuts",
  "partitions",
  "pauses",
  "drops",
  "duplicates",
  "delays",
  "drifts",
  "fires",
  "requests",
  "betrayals",
];

/** The maximum value of any fault budget entry. */
export const MAX_ALLOWED = 99;

/** Thrown for an invalid search request, before any searching is done. */
export class SearchError extends Error {
  override readonly name = "SearchError";
}

/** Returns the default fault budget for a lesson's fault model. */
export function neutralFaultBudget(scenario: Scenario): FaultBudget {
  const { faults } = scenario;
  const atMost = (possible: boolean, count: number): number => (possible ? count : 0);
  return {
    crashes: atMost(faults.crash, 4),
    cuts: atMost(faults.cut, 4),
    partitions: atMost(faults.partition, 4),
    pauses: atMost(faults.pause, 2),
    drops: atMost(faults.loss > 0, 4),
    duplicates: atMost(faults.duplication > 0, 2),
    delays: 4,
    drifts: atMost(faults.drift > 0, 3),
    fires: atMost(scenario.timers.length > 0, 4),
    requests: atMost(scenario.operations.length > 0, 4),
    betrayals: 2 * (faults.traitors ?? 0),
  };
}

/** Returns an error message if the fault budget is invalid for this lesson, otherwise null. */
export function validateFaultBudget(faultBudget: FaultBudget, scenario: Scenario): string | null {
  for (const kind of FAULT_BUDGETS) {
    const count: unknown = faultBudget[kind];
    if (!Number.isInteger(count) || (count as number) < 0 || (count as number) > MAX_ALLOWED)
      return `${kind}: “${String(count)}” is not a valid limit; use a whole number from 0 to ${MAX_ALLOWED}`;
    if ((count as number) > 0 && !possible(kind, scenario))
      return `${kind}: the limit is ${count as number}, but the fault model of ${scenario.id} has none; use 0`;
  }
  return null;
}

function possible(kind: keyof FaultBudget, scenario: Scenario): boolean {
  const { faults } = scenario;
  switch (kind) {
    case "crashes":
      return faults.crash && faults.down > 0;
    case "cuts":
      return faults.cut;
    case "partitions":
      return faults.partition;
    case "pauses":
      return faults.pause && faults.down > 0;
    case "drops":
      return faults.loss > 0;
    case "duplicates":
      return faults.duplication > 0;
    case "drifts":
      return faults.drift > 0;
    case "fires":
      return scenario.timers.length > 0;
    case "requests":
      return scenario.operations.length > 0;
    case "betrayals":
      return (faults.traitors ?? 0) > 0;
    case "delays":
      return true;
  }
}
