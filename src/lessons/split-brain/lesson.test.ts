import { expect } from "vitest";
import { SECOND } from "#sdk";
import { actingPrimaries } from "../../protocols/fenced-failover/selectors.ts";
import { testLesson } from "../testing/lesson.ts";
import { scenario } from "./scenario.ts";

const SILENCES = scenario.parameters[0]!.values.map(({ value }) => value);

testLesson(scenario, {
  // Shorter than the default, because a failover takes only a few seconds.
  lasts: 10 * SECOND,
  settings: (seed) => ({ silence: SILENCES[seed % SILENCES.length]! }),
  recovered(run, seed) {
    expect(actingPrimaries(run.world).length, `seed ${seed}: one primary`).toBe(1);
    const late = run
      .events(1, run.trace.last)
      .filter(
        ({ type, time, data }) =>
          type === "return" && time > run.time - 3 * SECOND && data.outcome === "ok",
      );
    expect(late.length, `seed ${seed}: answers after the faults`).toBeGreaterThan(0);
  },
});
