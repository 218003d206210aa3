import { expect } from "vitest";
import { testLesson } from "../testing/lesson.ts";
import { scenario } from "./scenario.ts";

const POLICIES = ["cache-aside", "write-through", "write-back"];

testLesson(scenario, {
  settings: (seed) => ({ policy: POLICIES[seed % 3]!, ttl: ["1", "5", "10"][seed % 5] ?? "1" }),
  recovered({ world }, seed) {
    const { ok } = world.counters;
    expect(ok, `seed ${seed}`).toBeGreaterThan(100);
  },
});
