import { expect } from "vitest";
import { SECOND } from "#sdk";
import { testLesson } from "../testing/lesson.ts";
import { scenario } from "./scenario.ts";

testLesson(scenario, {
  lasts: 10 * SECOND,
  quietFrom: 10 * SECOND,
  settings: (seed) => ({
    replicas: seed % 25 === 0 ? "7" : "4",
    stall: seed % 7 === 0 ? "500" : "0",
  }),
  recovered({ world }, seed) {
    expect(
      world.nodes.flatMap(({ calls }) => calls),
      `seed ${seed}: every client is served`,
    ).toEqual([]);
  },
});
