import { expect, test } from "vitest";
import { stonesOf, targetsIn } from "./sketch-moves.ts";

/** Reads moves such as `qr p`, which is a message from q to r and then a local event at p. */
const draw = (moves: string) =>
  stonesOf(moves.split(" ").map((move) => ({ from: move[0]!, to: move[1] ?? null })));

test("a receive takes the larger number and adds 1", () => {
  expect(draw("p p qp pr").map(({ stamp }) => stamp)).toEqual([1, 2, 1, 3, 4, 5]);
});

test.each([
  ["qr rp", "path", [1, 2, 3]],
  ["r rp p", "path", [1, 2, 3]],
  ["qr qp p", "concurrent", []],
  ["rq qp r", "concurrent", []],
  ["qr qp", null, []],
])("the moves %s meet the goal %s", (moves, goal, path) => {
  expect(targetsIn(draw(moves))).toMatchObject({ goal, path });
});
