import { expect, test } from "vitest";
import type { Airport, Board } from "../../../../protocols/chain-replication/airport.ts";
import { answeringAt } from "./answering.ts";

const board = (id: string, role: string, left: number, rate = 1) =>
  ({ id, role, isDown: false, lease: { left, span: 100, rate } }) as Board;
const idsAt = (time: number, ...boards: readonly Board[]) =>
  answeringAt({ boards, now: 0 } as Airport, time).map(({ id }) => id);

test("only the tail answers, and only until its lease expires", () => {
  const boards = [board("n2", "middle", 100), board("n3", "tail", 50)];
  expect(idsAt(49, ...boards)).toEqual(["n3"]);
  expect(idsAt(50, ...boards)).toEqual([]);
});

test("a slow clock keeps a replaced tail answering next to the new one", () => {
  expect(idsAt(60, board("n2", "tail", 100), board("n3", "tail", 50, 0.5))).toEqual(["n2", "n3"]);
});
