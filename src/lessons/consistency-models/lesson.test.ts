import { expect } from "vitest";
import { SECOND } from "#sdk";
import { STORES } from "../../protocols/consistency-models/state.ts";
import { testLesson } from "../testing/lesson.ts";
import { scenario } from "./scenario.ts";

testLesson(scenario, {
  lasts: 4 * SECOND,
  quietFrom: 4 * SECOND,
  settings: (seed) => ({ store: STORES[seed % STORES.length]! }),
  recovered({ world, script }, seed) {
    const waiting = world.nodes.filter(({ calls }) => calls.length > 0);
    expect(
      waiting.map(({ spec }) => spec.id),
      `seed ${seed}, ${script.parameters["store"]}: still waiting`,
    ).toEqual([]);
  },
});
