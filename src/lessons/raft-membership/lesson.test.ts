import { expect } from "vitest";
import { SECOND } from "#sdk";
import { FAULT_DURATION } from "../../sim/testing/faulty-run.ts";
import { testLesson } from "../testing/lesson.ts";
import { scenario } from "./scenario.ts";

const SETTINGS = [{}, { method: "joint" }, { voters: "4" }, { start: "half-told" }] as const;

testLesson(scenario, {
  settings: (seed) => SETTINGS[seed % SETTINGS.length]!,
  // Leadership is stable only after the administrator stops changing the membership.
  quietFrom: FAULT_DURATION + 5 * SECOND,
  recovered(run, seed) {
    const leaders = run.world.nodes.filter((node) => node.stateName === "leader");
    expect(leaders, `seed ${seed}: leaders after recovery`).toHaveLength(1);
  },
});
