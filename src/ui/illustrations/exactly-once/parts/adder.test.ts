/** Tests what crashes do to the stream processor's total. */
import { expect, test } from "vitest";
import { crash, isFinished, NEW_ADDER, step, TARGET, TRUE_TOTAL } from "./adder.ts";

/** Plays the moves, in which “s” is a step and “x” is a crash. */
const play = (moves: string, isAtomic: boolean) =>
  moves
    .split("")
    .reduce((adder, move) => (move === "x" ? crash(adder) : step(adder, isAtomic)), NEW_ADDER);

test("a crash between two separate writes counts a payment twice", () => {
  const adder = play("sxsssxssss", false);
  expect(adder).toMatchObject({ total: TARGET, counts: [2, 2, 1] });
  expect(isFinished(adder)).toBe(true);
});

test("a crash between payments is harmless", () => {
  expect(play("xssxssxss", false).total).toBe(TRUE_TOTAL);
});

test("with a transaction, the same crashes count each payment once", () => {
  expect(play("sxsssxssss", true)).toMatchObject({ total: TRUE_TOTAL, counts: [1, 1, 1] });
});

test("a transaction doesn't take back an email", () => {
  expect(play("sxssssss", true)).toMatchObject({ total: TRUE_TOTAL, emails: [2, 1, 1] });
  expect(play("xssxssxss", true).emails).toEqual([1, 1, 1]);
});

test.each([
  ["sx", true],
  ["sxx", true],
  ["ssx", false],
  ["sxs", false],
])("after the moves %s, whether a payment is interrupted is %s", (moves, isInterrupted) => {
  expect(play(moves, false).isInterrupted).toBe(isInterrupted);
});
