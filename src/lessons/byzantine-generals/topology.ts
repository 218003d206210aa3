/** Builds the nodes, layout, and fault model for the chosen number of generals. */
import {
  circleLayout,
  MILLISECOND,
  SECOND,
  numberOf,
  type Choices,
  type LessonVariant,
  type NodeSpec,
} from "#sdk";
import { commander } from "../../protocols/byzantine-generals/commander.ts";
import { maxTraitors } from "../../protocols/byzantine-generals/counts.ts";
import { lieutenant } from "../../protocols/byzantine-generals/lieutenant.ts";
import type { Schedule } from "../../protocols/byzantine-generals/schedule.ts";
import { COMMANDER, LIEUTENANT } from "../../protocols/byzantine-generals/selectors.ts";
import { renderersFor } from "../../protocols/byzantine-generals/view.ts";

/** The choices for the number of generals. The first is the default. */
export const GENERALS = ["4", "3", "5", "6", "7"] as const;

/** The message delay is shorter than a round, and the four rounds of OM(3) fit in one period. */
export const LATENCY = { low: 350 * MILLISECOND, high: 650 * MILLISECOND } as const;
const schedule: Schedule = { first: SECOND, period: 4 * SECOND, round: 900 * MILLISECOND };

function nodesOf(generals: number): readonly NodeSpec[] {
  return Array.from({ length: generals }, (_, i) =>
    i === 0
      ? { id: "g0", kind: COMMANDER, behavior: commander, config: schedule }
      : { id: `g${i}`, kind: LIEUTENANT, behavior: lieutenant, config: schedule },
  );
}

/** Returns the scenario fields for an army. Its only random faults are traitors, because messages must arrive (A1). */
export function variant(choices: Choices) {
  const generals = numberOf(choices["generals"]);
  const nodes = nodesOf(generals);
  return {
    nodes,
    renderers: renderersFor(generals),
    // The generals form a ring, with the commander at the top and the first lieutenant to the left.
    layout: circleLayout(
      nodes.map((_, i) => nodes.at(-i)!.id),
      { rx: 0.38, ry: 0.38 },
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
      // Three generals tolerate no traitors, but they still get one to show that.
      traitors: Math.max(1, maxTraitors(generals)),
    },
  } satisfies LessonVariant;
}
