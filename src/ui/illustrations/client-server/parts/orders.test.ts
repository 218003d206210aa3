import { expect, test } from "vitest";
import { answer, hasForgotten, ORDERS, rewind, START, type Game } from "./orders.ts";

const untilBlackout = (game: Game) => [null, 41, null, null].reduce(answer, game);

test("another order’s ticket doesn’t fill a new order", () => {
  expect(answer(START, 41)).toMatchObject({ turn: 0, mistake: "taken" });
});

test("a list in memory is lost in the blackout, so the next retry is charged twice", () => {
  const game = untilBlackout(START);
  expect(hasForgotten(game)).toBe(true);
  expect(answer(game, null).mistake).toBe("twice");
});

test("a list on disk fills each order exactly once", () => {
  const game = untilBlackout({ ...START, isOnDisk: true });
  expect(hasForgotten(game)).toBe(false);
  expect(answer(game, 42)).toMatchObject({ turn: ORDERS.length, sold: [41, 42, 43, 44] });
});

test("rewinding returns to the turn before the blackout", () => {
  expect(rewind(answer(untilBlackout(START), null))).toEqual(
    [null, 41, null].reduce(answer, START),
  );
});
