import { expect } from "vitest";
import { SECOND } from "#sdk";
import { participantIn, preparedOf } from "../../protocols/two-phase-commit/selectors.ts";
import { testLesson } from "../testing/lesson.ts";
import { scenario } from "./scenario.ts";

const FAULT_DURATION = 12 * SECOND;

testLesson(scenario, {
  lasts: FAULT_DURATION,
  quietFrom: FAULT_DURATION,
  settings: (seed) => ({
    protocol: ["3PC", "E3PC", "3PC", "E3PC", "2PC"][seed % 5]!,
    participants: seed % 4 === 0 ? "5" : "3",
  }),
  /** No participant is in doubt. Except in 3PC, every transaction also took effect everywhere or nowhere. */
  recovered({ world }, seed) {
    const all = world.nodes.flatMap((node) => participantIn(node) ?? []);
    expect(all.flatMap(preparedOf), `seed ${seed}: in doubt`).toEqual([]);
    if (world.settings.parameters["protocol"] === "3PC") return;
    expect(new Set(all.map(({ free }) => free["mon"])).size, `seed ${seed}`).toBe(1);
  },
});
