import { expect, test } from "vitest";
import { LRU_MISSES, NEW_GAME, READS, serve, type Game } from "./serve.ts";

function missesWith(pick: (game: Game) => number): number {
  let game = NEW_GAME;
  while (game.next < READS.length) game = serve(game, pick(game));
  return game.misses.length;
}

function leastRecent({ slots, next }: Game): number {
  const lastReads = slots.map((day) => READS.lastIndexOf(day, next));
  return lastReads.indexOf(Math.min(...lastReads));
}

test("LRU meets the goal, and evicting in turn doesn't", () => {
  expect(missesWith(leastRecent)).toBe(LRU_MISSES);
  expect(missesWith(({ misses }) => (misses.length - 1) % 3)).toBeGreaterThan(LRU_MISSES);
});
