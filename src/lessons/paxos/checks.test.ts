import { expect, test } from "vitest";
import { play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const progressAfter = (lines: readonly string[], seconds: number) =>
  resultOf(play(scenario, lines.join("; "), seconds), "progress");
const crash = (count: number) => Array.from({ length: count }, (_, i) => `at 0s crash a${i + 1}`);

test("progress isn't claimed while a majority is down", () => {
  expect(progressAfter(crash(3), 20)).toMatchObject({
    verdict: "not-checked",
    expert: expect.stringContaining("hasn’t learned a value"),
  });
});

test("progress is still checked while a minority is down", () => {
  expect(progressAfter(["set acceptors 9", "set disks 100ms", ...crash(4)], 15).verdict).toBe(
    "holds",
  );
  const duel = ["seed 1", "set start hand", "rule backoff off", "latency all 125ms", ...crash(1)];
  expect(
    progressAfter([...duel, "at 0.5s fire p1 begin", "at 0.9s fire p2 begin"], 15).verdict,
  ).toBe("violated");
});

test("a proposer that can send but not receive is named as the obstacle", () => {
  const cuts = [1, 2, 3, 4, 5].map((i) => `at 0s cut a${i}>p2`);
  expect(progressAfter(cuts, 1.5).reason).toContain("p2 can preempt");
});
