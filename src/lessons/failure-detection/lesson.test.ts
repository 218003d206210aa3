import { expect } from "vitest";
import { SECOND } from "#sdk";
import { testLesson } from "../testing/lesson.ts";
import { DETECTORS } from "../../protocols/failure-detection/detectors.ts";
import { scenario } from "./scenario.ts";

const detectors = Object.keys(DETECTORS);

testLesson(scenario, {
  lasts: 12 * SECOND,
  settings: (seed) => ({
    detector: detectors[seed % detectors.length]!,
    nodes: seed % 25 === 0 ? "10" : seed % 3 === 0 ? "2" : "3",
  }),
  recovered({ world }, seed) {
    for (const { stateName } of world.nodes) expect(stateName, `seed ${seed}`).toBe("up.trusting");
  },
});
