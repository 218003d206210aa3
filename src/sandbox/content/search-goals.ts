/** What the fault search tries to violate when a design has no goals of its own. */
import { SECOND, type Micros } from "../../sim/time.ts";
import { settingsOf, type Design } from "../design/design.ts";
import { isBroker, isStore, type Kind } from "../design/kinds.ts";
import type { Goal } from "./goals.ts";

/** The goals, and the timing of the runs that test them. Times are in simulated µs. */
export interface SearchTerms<G extends Goal = Goal> {
  readonly goals: readonly G[];
  /** When faults can begin. */
  readonly moment: Micros;
  /** When each run ends. */
  readonly until: Micros;
}

/** The IDs that the terminal uses for the default goals. */
export const GOAL_IDS = [
  "lost-writes",
  "double-charges",
  "oversold",
  "available",
  "recovers",
] as const;
export type GoalId = (typeof GOAL_IDS)[number];
export type DefaultGoal = Goal & { readonly id: GoalId };

/** The time for caches to fill and for stores to elect a leader. */
const WARM_UP = 2 * SECOND;
const LENGTH = 10 * SECOND;
/** The last part of the run, in which the design should have recovered. */
const AFTERMATH = 2 * SECOND;

/**
 * Returns the goals that apply to a design, with those about wrong results first.
 * @param start - When the design is complete, in simulated µs.
 */
export function defaultTerms(design: Design, start: Micros = 0): SearchTerms<DefaultGoal> {
  const has = (matches: (kind: Kind) => boolean) =>
    design.components.some(({ kind }) => matches(kind));
  const writers = design.components
    .filter(({ kind }) => kind === "users")
    .map((users) => settingsOf(users, "users"))
    .filter(({ writes }) => writes > 0);
  const none = (
    id: "lost-writes" | "double-charges" | "oversold",
    label: string,
    applies: boolean,
  ) => (applies && writers.length > 0 ? [{ id, measure: id, label, atMost: 0 }] : []);
  const until = start + LENGTH;
  const goals: DefaultGoal[] = [
    ...none("lost-writes", "No confirmed write is lost", has(isStore) || has(isBroker)),
    ...none(
      "double-charges",
      "Nobody is charged twice",
      has((kind) => kind === "external"),
    ),
    ...none(
      "oversold",
      "Nothing is oversold",
      writers.some(({ action }) => action === "take"),
    ),
    {
      id: "available",
      measure: "error-rate",
      label: "At least 90% of requests succeed",
      atMost: 0.1,
      from: start,
    },
    {
      id: "recovers",
      measure: "error-rate",
      label: `It recovers: 99% succeed after ${(until - AFTERMATH) / SECOND} s`,
      atMost: 0.01,
      from: until - AFTERMATH,
    },
  ];
  return { goals, moment: start + WARM_UP, until };
}
