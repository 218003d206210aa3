import { expect } from "vitest";
import { learnedValues } from "../../protocols/paxos/selectors.ts";
import { testLesson } from "../testing/lesson.ts";
import { scenario } from "./scenario.ts";

const SETTINGS = [
  {},
  { proposers: "3" },
  { acceptors: "3" },
  { disks: "fast", acceptors: "4" },
] as const;

testLesson(scenario, {
  settings: (seed) => ({ ...SETTINGS[seed % SETTINGS.length] }),
  recovered({ world }, seed) {
    // P2c is no promise to anybody, and holds all the same.
    for (const result of world.results)
      expect(result.expert ?? result.verdict, `seed ${seed}`).toBe("holds");
    const values = learnedValues(world);
    expect(values, `seed ${seed}: both learners know`).toHaveLength(2);
    expect(values[0], `seed ${seed}: and the same`).toBe(values[1]);
  },
});
