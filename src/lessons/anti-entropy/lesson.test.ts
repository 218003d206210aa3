import { expect } from "vitest";
import { SECOND } from "#sdk";
import { testLesson } from "../testing/lesson.ts";
import { replicas, rowsAt } from "../../protocols/anti-entropy/invariants.ts";
import { scenario } from "./scenario.ts";

testLesson(scenario, {
  lasts: 15 * SECOND,
  quietFrom: 15 * SECOND,
  settings: (seed) => ({
    disks: seed % 2 === 0 ? "failing" : "sound",
    replicas: seed % 3 === 0 ? "2" : "3",
  }),
  interventions: () => [
    { at: 15 * SECOND, what: { type: "set", parameter: "disks", value: "sound" } },
  ],
  recovered({ world }, seed) {
    for (const id of replicas.names(world))
      expect(rowsAt(world, id), `seed ${seed}`).toEqual(rowsAt(world, "n1"));
  },
});
