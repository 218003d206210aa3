import { expect } from "vitest";
import { SECOND } from "#sdk";
import { testLesson } from "../testing/lesson.ts";
import { scenario } from "./scenario.ts";

const FAULT_DURATION = 15 * SECOND;

testLesson(scenario, {
  lasts: FAULT_DURATION,
  quietFrom: FAULT_DURATION,
  settings: (seed) => ({
    steps: seed % 4 === 0 ? "5" : "3",
    seats: seed % 5 === 0 ? "1" : "plenty",
    "sold-out": seed % 7 === 0 ? "car" : "nobody",
  }),
  /** Every saga has ended, and every service has the same number of bookings. */
  recovered({ world }, seed) {
    expect([world.node("o1").stateName, world.node("o2").stateName], `seed ${seed}`).toEqual([
      "idle",
      "idle",
    ]);
    const services = world.nodes.filter(({ spec }) => spec.kind === "service");
    expect(new Set(services.map(({ disk }) => disk["booked"] ?? 0)).size, `seed ${seed}`).toBe(1);
  },
});
