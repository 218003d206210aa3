import { expect, test } from "vitest";
import { markRows, placeMarks } from "./schedule-layout.ts";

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
