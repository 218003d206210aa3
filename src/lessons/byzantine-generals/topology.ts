/** The army of a lesson: how many generals there are, and where they stand. */
import {
  circleLayout,
  MILLISECOND,
  SECOND,
  numberOf,
  type Choices,
  type LessonVariant,
  type NodeSpec,
  type Position,
} from "#sdk";
import { commander } from "../../protocols/byzantine-generals/commander.ts";
import { maxTraitors } from "../../protocols/byzantine-generals/counts.ts";
import { lieutenant } from "../../protocols/byzantine-generals/lieutenant.ts";
import type { Schedule } from "../../protocols/byzantine-generals/schedule.ts";
import { COMMANDER, LIEUTENANT } from "../../protocols/byzantine-generals/selectors.ts";

/** The first value is where the lesson opens. */
export const GENERALS = ["4", "3", "5", "6", "7"] as const;

/** A round is longer than any message takes; OM(3) has four of them, which still fit into one period. */
export const LATENCY = { low: 350 * MILLISECOND, high: 650 * MILLISECOND } as const;
const schedule: Schedule = { first: SECOND, period: 4 * SECOND, round: 900 * MILLISECOND };

function nodesOf(generals: number): readonly NodeSpec[] {
  return Array.from({ length: generals }, (_, i) =>
    i === 0
      ? { id: "g0", kind: COMMANDER, behavior: commander, config: schedule }
      : { id: `g${i}`, kind: LIEUTENANT, behavior: lieutenant, config: schedule },
  );
}

/** Seven stand so that nobody’s letters hide a neighbour. */
const SEVEN: Readonly<Record<string, Position>> = {
  g0: { x: 0.5, y: 0.14 },
  g1: { x: 0.8, y: 0.2 },
  g2: { x: 0.84, y: 0.56 },
  g3: { x: 0.63, y: 0.76 },
  g4: { x: 0.37, y: 0.76 },
  g5: { x: 0.16, y: 0.56 },
  g6: { x: 0.2, y: 0.2 },
};

/** So many generals, and random trouble that is traitors and nothing else: messages arrive (A1), and silence is found out by the clock (A3). */
export function variant(choices: Choices) {
  const generals = numberOf(choices["generals"]);
  const nodes = nodesOf(generals);
  return {
    nodes,
    // In a ring, the commander at its top.
    layout:
      generals === 7
        ? SEVEN
        : circleLayout(
            nodes.map(({ id }) => id),
            { y: 0.43, ry: 0.3 },
          ),
    faults: {
      crash: false,
      cut: false,
      partition: false,
      pause: false,
      loss: 0,
      duplication: 0,
      drift: 0,
      down: 0,
      // As many as so many generals bear; one where they bear none, for the lesson is about him.
      traitors: Math.max(1, maxTraitors(generals)),
    },
  } satisfies LessonVariant;
}
