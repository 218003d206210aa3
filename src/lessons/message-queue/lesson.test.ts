import { expect } from "vitest";
import { SECOND } from "#sdk";
import { violatedInvariant } from "../../sim/testing/faulty-run.ts";
import { queueOf } from "../../protocols/message-queue/selectors.ts";
import { testLesson } from "../testing/lesson.ts";
import { scenario } from "./scenario.ts";

const FAULT_DURATION = 8 * SECOND;

/** Returns one of a parameter's values. */
function value(id: string, which: number): string {
  const { values } = scenario.parameters.find((parameter) => parameter.id === id)!;
  return values[which % values.length]!.value;
}

testLesson(scenario, {
  lasts: FAULT_DURATION,
  // The seeds cycle through combinations of settings.
  settings: (seed) => ({
    visibility: value("visibility", seed),
    batch: value("batch", Math.floor(seed / 3)),
    capacity: value("capacity", Math.floor(seed / 9)),
    poison: value("poison", Math.floor(seed / 2)),
    workload: seed % 5 === 0 ? "rush" : "on",
  }),
  quietFrom: FAULT_DURATION,
  recovered(run, seed) {
    // A poison message needs three timeouts to be dead-lettered, and longer if it delays a batch.
    const calm = FAULT_DURATION + 2 * scenario.recovery;
    while (run.time < calm && queueOf(run.world).length > 0)
      expect(violatedInvariant(run, run.time + SECOND), `seed ${seed}`).toBe(null);
    expect(queueOf(run.world), `seed ${seed}: still in the queue`).toEqual([]);
    const done = scenario.metrics[0]!.read(run.world.metrics[0], run.world).find(
      ({ id }) => id === "done",
    )!.value;
    expect(done, `seed ${seed}: jobs done`).toBeGreaterThan(0);
  },
});
