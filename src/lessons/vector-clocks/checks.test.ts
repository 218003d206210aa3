import { expect, test } from "vitest";
import { play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("a process that forgets its clock is caught however long it was down", () => {
  const script =
    "rule durable-clock off; partition q | p r; at 1s fire q nextEvent; at 1.1s crash q; at 60s restart q";
  expect(resultOf(play(scenario, script, 65), "clock-condition").verdict).toBe("violated");
});

test("a message can be sent to any of nine processes", () => {
  const run = play(scenario, "set processes 9; set workload off; at 1s fire p nextLetter to x", 2);
  expect(run.world.node("x").disk["vector"]).toMatchObject({ p: 1, x: 1 });
});
