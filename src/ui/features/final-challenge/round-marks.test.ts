import { expect, test } from "vitest";
import type { PlanOption } from "../../../worker/messages/plan.ts";
import { roundMarks } from "./round-marks.ts";

const linesOf = (...lines: (readonly [number, string])[]) =>
  lines.map(([ms, action]) => ({ at: ms * 1_000, text: `at ${ms}ms ${action}` }));

test("the timeline marks faults and requests, and a crowded spot keeps the round's crash and the plan's move", () => {
  const lines = linesOf(
    [500, "crash n3"],
    [1_000, "latency all 5ms"],
    [1_200, "client c1 read x"],
    [1_990, "client c1 read x"],
    [2_000, "crash n1"],
  );
  const round = { setting: { opens: 1_000_000 }, ends: 3_000_000, lines };
  const option: PlanOption = { label: "", help: "", cost: 0, lines: linesOf([2_010, "heal"]) };
  expect(roundMarks(round, [option])).toEqual([
    { at: 1_200_000, verb: "client", isPlanned: false },
    { at: 2_000_000, verb: "crash", isPlanned: false },
    { at: 2_010_000, verb: "heal", isPlanned: true },
  ]);
});
