import { expect } from "vitest";
import { SECOND } from "#sdk";
import { parseActions } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { testLesson } from "../testing/lesson.ts";
import { scenario } from "./scenario.ts";

const schema = scriptSchemaOf(scenario);

testLesson(scenario, {
  lasts: 10 * SECOND,
  quietFrom: 10 * SECOND,
  settings: (seed) => ({
    steps: ["20", "5", "50"][seed % 3]!,
    accuracy: ["95%", "99%", "100%"][Math.floor(seed / 3) % 3]!,
    check: ["off", "50%", "100%"][Math.floor(seed / 9) % 3]!,
    question: ["off", "on"][seed % 2]!,
  }),
  // The time varies with the seed, so that cancellations hit every phase of a job.
  interventions: (seed) =>
    [500, 5_000].flatMap((ms) =>
      parseActions(`at ${ms + 20 * seed}ms client c1 cancel`, schema, 0),
    ),
  recovered({ world }, seed) {
    for (const { spec, stateName } of world.nodes)
      expect(stateName, `seed ${seed}: ${spec.id}`).toBe("idle");
  },
});
