import { expect } from "vitest";
import type { TimedIntervention } from "../../sim/intervention.ts";
import { FAULT_DURATION } from "../../sim/testing/faulty-run.ts";
import { totalOf } from "../../protocols/exactly-once/state.ts";
import { accountsOf } from "../../protocols/exactly-once/selectors.ts";
import { testLesson } from "../testing/lesson.ts";
import { scenario } from "./scenario.ts";

const [GUARANTEES, INTERVALS] = scenario.parameters.map(({ values }) =>
  values.map(({ value }) => value),
) as [string[], string[]];

testLesson(scenario, {
  settings: (seed) => ({
    mode: GUARANTEES[seed % GUARANTEES.length]!,
    resend: INTERVALS[seed % INTERVALS.length]!,
  }),
  // Some seeds change the mode while requests are in flight.
  interventions: (seed) =>
    Array.from({ length: seed % 4 === 0 ? 12 : 0 }, (_, i): TimedIntervention => ({
      at: Math.round((FAULT_DURATION * (i + 1)) / 13),
      what: { type: "set", parameter: "mode", value: GUARANTEES[(seed + i) % GUARANTEES.length]! },
    })),
  quietFrom: FAULT_DURATION,
  recovered({ world }, seed) {
    expect(totalOf(accountsOf(world)), `seed ${seed}: coins`).toBe(300);
    const waiting = world.nodes.filter((node) => node.stateName === "asking");
    expect(
      waiting.map(({ spec }) => spec.id),
      `seed ${seed}: still asking`,
    ).toEqual([]);
  },
});
