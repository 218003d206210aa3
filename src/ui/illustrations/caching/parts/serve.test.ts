import { expect, test } from "vitest";
import { GOAL, missesOfLru, ROUNDS, serve, type Game } from "./serve.ts";

function missesWith(start: Game, pick: (game: Game) => number): number {
  let game = start;
  while (game.next < game.reads.length) game = serve(game, pick(game));
  return game.misses.length;
}

function mostRecent({ reads, slots, next }: Game): number {
  const lastReads = slots.map((day) => reads.lastIndexOf(day, next));
  return lastReads.indexOf(Math.max(...lastReads));
}

test("LRU meets the goal, and evicting in turn doesn't", () => {
  expect(missesOfLru(ROUNDS[0])).toHaveLength(GOAL);
  expect(missesWith(ROUNDS[0], ({ misses }) => (misses.length - 1) % 3)).toBeGreaterThan(GOAL);
});

test("in a loop, LRU misses every read, and evicting the most recent menu meets the goal", () => {
  const loop = ROUNDS[1];
  expect(missesOfLru(loop)).toHaveLength(loop.reads.length - loop.next);
  expect(missesWith(loop, mostRecent)).toBe(GOAL);
});
