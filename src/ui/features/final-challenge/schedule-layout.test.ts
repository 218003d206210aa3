import { expect, test } from "vitest";
import { markRows, placeMarks, placeTimes } from "./schedule-layout.ts";

const mark = (at: number, text: string) => ({ at, text, event: "" });

test("a mark that every round has is shown once, and a round with no others has no row", () => {
  const [vote, crash] = [mark(1, "Votes"), mark(2, "A crashes")];
  expect(markRows([{ marks: [vote] }, { marks: [vote, crash] }])).toEqual([
    { round: null, marks: [vote] },
    { round: 1, marks: [crash] },
  ]);
});

test("a label moves to another line instead of overlapping, and flips at the right edge", () => {
  const marks = [mark(95, "Dawn"), mark(0, "A crashes"), mark(10, "B crashes"), mark(40, "Heal")];
  const placed = placeMarks(marks, { from: 0, to: 100 }, 300, 300);
  expect(placed.map(({ text, line, isFlipped }) => [text, line, isFlipped])).toEqual([
    ["A crashes", 0, false],
    ["B crashes", 1, false],
    ["Heal", 0, false],
    ["Dawn", 0, true],
  ]);
});

const stop = (x: number, label: string) => ({ x, option: { label } });

test("a long time at either end moves inward to stay on the track", () => {
  const stops = [stop(10, "Every second"), stop(150, "2 s"), stop(295, "10 s")];
  expect(placeTimes(stops, 300)).toEqual([42, 150, 286]);
});

test("no times are shown if moving one inward would make it touch the next", () => {
  expect(placeTimes([stop(0, "Every second"), stop(90, "2.5 s")], 300)).toBeNull();
});
