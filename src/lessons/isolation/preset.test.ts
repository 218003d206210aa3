/** Tests that the phantom preset really causes a phantom where the level allows one. */
import { expect, test } from "vitest";
import { play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("the phantom preset causes a phantom at repeatable read", () => {
  const start = "set isolation repeatable-read; set workload off";
  const preset = scenario.presets.find(({ id }) => id === "phantom")!;
  const lines = ("script" in preset ? preset.script(play(scenario, start, 0).world) : []).map(
    (line) => (line.startsWith("at ") ? line : `at 0s ${line}`),
  );
  const run = play(scenario, [start, ...lines].join("; "), 5);
  expect(resultOf(run, "serializable").expert).toContain("phantom");
});
