import { expect } from "vitest";
import { SECOND } from "#sdk";
import { RECOVERY } from "../../protocols/circuit-breaker/invariants.ts";
import { callersIn } from "../../protocols/circuit-breaker/selectors.ts";
import { testLesson } from "../testing/lesson.ts";
import { scenario } from "./scenario.ts";

const FAULT_DURATION = 4 * SECOND;

testLesson(scenario, {
  lasts: FAULT_DURATION,
  settings: (seed) => ({ load: seed % 4 === 0 ? "70%" : "30%" }),
  recovered(run, seed) {
    for (const { spec, stateName } of callersIn(run.world))
      expect(stateName, `seed ${seed}: ${spec.id}`).toBe("closed");
    const { ok, failed } = run.world.counters;
    run.seek(FAULT_DURATION + RECOVERY);
    const answered = ok - run.world.counters.ok;
    const lost = failed - run.world.counters.failed;
    expect(answered, `seed ${seed}: answered, ${lost} lost`).toBeGreaterThan(10 * lost);
  },
});
