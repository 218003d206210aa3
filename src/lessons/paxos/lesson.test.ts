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
    // This includes P2c, even though it isn't a guarantee to clients.
    for (const result of world.results)
      expect(result.expert ?? result.verdict, `seed ${seed}`).toBe("holds");
    const values = learnedValues(world);
    expect(values, `seed ${seed}: both learners have a value`).toHaveLength(2);
    expect(values[0], `seed ${seed}: the learners agree`).toBe(values[1]);
  },
});
