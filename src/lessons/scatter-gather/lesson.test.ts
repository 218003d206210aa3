import { expect } from "vitest";
import { SECOND } from "#sdk";
import { testLesson } from "../testing/lesson.ts";
import { scenario } from "./scenario.ts";

testLesson(scenario, {
  lasts: 12 * SECOND,
  settings: (seed) => ({
    servers: seed % 39 === 0 ? "100" : "4",
    "fan-out": ["all", "1", "10", "30", "50"][seed % 5]!,
    slow: ["1%", "0%", "10%"][seed % 3]!,
    "hedge-after": ["250ms", "50ms", "500ms"][(seed >> 2) % 3]!,
    "deadline-after": ["2s", "600ms"][seed % 2]!,
  }),
  recovered(run, seed) {
    const last = run.events(1, run.trace.last).findLast(({ type }) => type === "return");
    expect(last?.data, `seed ${seed}`).toMatchObject({ outcome: "ok" });
  },
});
