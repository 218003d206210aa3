import { expect, test } from "vitest";
import { Rows } from "../../store/rows.ts";
import type { BranchFrame, TraceRow } from "../../../worker/messages/frame.ts";
import { stopsOf } from "./stops.ts";

function runWith(interventions: readonly number[], events: readonly Partial<TraceRow>[]) {
  const rows = new Rows();
  rows.replace(
    1,
    events.map((event, i) => ({ id: i + 1, ...event }) as TraceRow),
  );
  const branch = (current: boolean, times: readonly number[]) =>
    ({ current, interventions: times.map((at) => ({ at })) }) as never as BranchFrame;
  return { rows, branches: [branch(false, [99]), branch(true, interventions)] };
}

test("stops are the unique times of both runs' interventions, turning points, and captions", () => {
  const left = runWith(
    [6, 6, 20],
    [
      { time: 3, weight: "turn" },
      { time: 4, weight: "event" },
    ],
  );
  const right = runWith([6], [{ time: 11, weight: "turn" }]);
  expect(stopsOf([left, right], { 8: "Now?", "2.1": "Of a scene" })).toEqual([3, 6, 8, 11, 20]);
});
