import { expect, test } from "vitest";
import type { NodeFrame, Tape } from "../../../worker/messages/frame.ts";
import { conflictsAt, rangeKey, readerText, tapeRangeOf } from "./tapes.ts";

function tapeOf(terms: readonly number[], authority?: number): Tape {
  const entries = terms.map((ink) => ({ text: "x", ink }));
  return { first: 1, entries, ...(authority !== undefined && { authority }) };
}

const rangeOf = (...tapes: Tape[]) =>
  tapeRangeOf(tapes.map((tape) => ({ view: { tapes: [tape] } }) as unknown as NodeFrame));

test("an entry conflicts only where the newest leader has a different one", () => {
  const [deposed, leader] = [tapeOf([1, 1, 1], 1), tapeOf([1, 2], 2)];
  const range = rangeOf(deposed, leader);
  expect([1, 2, 3].map((index) => conflictsAt(deposed, index, range))).toEqual([
    false,
    true,
    false,
  ]);
  expect(conflictsAt(leader, 2, range)).toBe(false);
});

test("a new leader repaints the tapes even if no log grows", () => {
  const other = tapeOf([1, 1]);
  expect(rangeKey(rangeOf(other, tapeOf([1, 2], 2)))).not.toBe(
    rangeKey(rangeOf(other, tapeOf([1, 2]))),
  );
});

test("a reader's flag uses plain words for a child", () => {
  const log = { first: 3, entries: [] };
  const reader = { name: "Fox", offset: 0, failed: true };
  expect(readerText(log, reader)).toBe("Fox down · lag 3");
  expect(readerText(log, reader, true)).toBe("Fox asleep · 3 to go");
});
