/** Builds a scenario with any number of generals for this protocol's tests. */
import { lesson, MILLISECOND, SECOND, type LessonScenario, type LinkConditions } from "#sdk";
import { bareParameter, bareRule } from "../../../sim/testing/bare.ts";
import { commander } from "../commander.ts";
import { interactiveConsistency } from "../invariants.ts";
import { ENOUGH_LOYAL } from "../lieutenant-state.ts";
import { lieutenant } from "../lieutenant.ts";
import { messagesPerOrder } from "../metrics.ts";
import type { Schedule } from "../schedule.ts";
import { byzantineBehaviors } from "../byzantine-behaviors.ts";
import { generalsRenderers } from "../view.ts";

/** An order starts every second, and a round takes 100 ms. */
const schedule: Schedule = { first: SECOND, period: SECOND, round: 100 * MILLISECOND };

/** Returns the scenario. `latency` applies to every link and defaults to 10 ms. */
export function generalsCluster(
  generals: number,
  latency: LinkConditions["latency"] = { type: "fixed", value: 10 * MILLISECOND },
): LessonScenario {
  const lieutenants = Array.from({ length: generals - 1 }, (_, i) => `g${i + 1}`);
  return lesson({
    id: "camp",
    nodes: [
      { id: "g0", kind: "commander", behavior: commander, config: schedule },
      ...lieutenants.map((id) => ({
        id,
        kind: "lieutenant",
        behavior: lieutenant,
        config: schedule,
      })),
    ],
    links: () => ({ latency }),
    renderers: generalsRenderers,
    parameters: [
      bareParameter("m", "1", "0", "2", "3", "4"),
      bareParameter("order", "coin", "attack", "retreat"),
    ],
    rules: [bareRule(ENOUGH_LOYAL)],
    monitors: interactiveConsistency,
    metrics: [messagesPerOrder],
    byzantineBehaviors,
    layout: {},
    legend: [],
  });
}
