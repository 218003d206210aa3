import { expect } from "vitest";
import { nodeSelectors } from "#sdk";
import { FAULT_DURATION } from "../../sim/testing/faulty-run.ts";
import { testLesson } from "../testing/lesson.ts";
import type { Process } from "../../protocols/vector-clocks/machine.ts";
import { scenario } from "./scenario.ts";

const { all, getContext } = nodeSelectors<Process>("process");

testLesson(scenario, {
  settings: (seed) => ({ workload: seed % 2 === 0 ? "busy" : "on" }),
  recovered(run, seed) {
    const running = () => all(run.world).flatMap((node) => getContext(node) ?? []);
    const processes = running();
    expect(processes).toHaveLength(scenario.nodes.length);
    run.seek(FAULT_DURATION);
    for (const { id, vector } of running())
      for (const reader of processes)
        expect(
          reader.vector[id],
          `seed ${seed}: what ${reader.id} knows of ${id}`,
        ).toBeGreaterThanOrEqual(vector[id]!);
  },
});
