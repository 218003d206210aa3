import { expect } from "vitest";
import { SECOND } from "#sdk";
import type { TimedIntervention } from "../../sim/intervention.ts";
import { SPREAD } from "../../protocols/crdt/state.ts";
import { contextOrDisk, replicasOf, valuesHeld } from "../../protocols/crdt/selectors.ts";
import { testLesson } from "../testing/lesson.ts";
import { scenario } from "./scenario.ts";

/** How long faults are injected. */
const FAULT_DURATION = 12 * SECOND;

const valuesOf = (id: string) =>
  scenario.parameters.find((parameter) => parameter.id === id)!.values.map(({ value }) => value);
const OBJECTS = valuesOf("object");
const WAYS = valuesOf(SPREAD);

testLesson(scenario, {
  lasts: FAULT_DURATION,
  quietFrom: FAULT_DURATION,
  settings: (seed) => ({
    object: OBJECTS[seed % OBJECTS.length]!,
    [SPREAD]: WAYS[(seed >> 3) % WAYS.length]!,
  }),
  // Some seeds switch the kind of replication during the run.
  interventions: (seed) =>
    [1, 2, 3].slice(seed % 4).map((i): TimedIntervention => ({
      at: (i * FAULT_DURATION) / 4,
      what: { type: "set", parameter: SPREAD, value: WAYS[i % WAYS.length]! },
    })),
  recovered({ world }, seed) {
    const [first, ...rest] = replicasOf(world);
    for (const other of rest) {
      expect(contextOrDisk(other).seen, `seed ${seed}`).toEqual(contextOrDisk(first!).seen);
      expect(valuesHeld(other), `seed ${seed}`).toEqual(valuesHeld(first!));
    }
    for (const { stateName } of replicasOf(world))
      expect(stateName, `seed ${seed}`).toMatch("settled");
  },
});
