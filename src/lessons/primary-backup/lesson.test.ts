import { expect } from "vitest";
import { SECOND } from "#sdk";
import { logOf, presentPrimary, SERVER } from "../../protocols/primary-backup/selectors.ts";
import { testLesson } from "../testing/lesson.ts";
import { scenario } from "./scenario.ts";

/** Shorter than the default, because a failover takes only a few seconds. */
const FAULT_DURATION = 9 * SECOND;
const MODES = scenario.parameters[0]!.values.map(({ value }) => value);

testLesson(scenario, {
  lasts: FAULT_DURATION,
  settings: (seed) => ({
    replication: MODES[seed % 3]!,
    failover: seed % 4 === 0 ? "by-hand" : "automatic",
    silence: seed % 5 === 0 ? "carry-on" : "wait",
  }),
  quietFrom: FAULT_DURATION + scenario.recovery - 3 * SECOND,
  recovered(run, seed) {
    const primary = presentPrimary(run.world);
    expect(primary, `seed ${seed}: a primary`).not.toBeNull();
    const log = logOf(run.world.node(primary!.id));
    for (const node of run.world.nodes)
      if (node.spec.kind === SERVER)
        expect(logOf(node), `seed ${seed}: the log of ${node.spec.id}`).toEqual(log);
    const late = run
      .events(1, run.trace.last)
      .filter(
        (event) =>
          event.type === "return" && event.time > FAULT_DURATION && event.data.outcome === "ok",
      );
    expect(late.length, `seed ${seed}: answers after the faults`).toBeGreaterThan(0);
  },
});
