import { expect, test } from "vitest";
import type { Desk, Room } from "../../../../protocols/peer-to-peer/pictures.ts";
import { isWithheld } from "./layout.ts";

const desk = (id: string, chunks: readonly number[], rest: Partial<Desk> = {}): Desk => ({
  id,
  chunks,
  isServer: false,
  isDown: false,
  isRider: false,
  sent: 0,
  ...rest,
});

const roomWith = (isDown: boolean): Room => ({
  focus: "copies",
  size: 3,
  kickoff: null,
  desks: [
    desk("server", [1, 2, 3], { isServer: true, isDown }),
    desk("p1", [1]),
    desk("p2", [1, 2], { isRider: true }),
  ],
  uploads: [],
  ledger: null,
  served: [],
});

test("a chunk is withheld only if a free rider has its last running copy", () => {
  expect([1, 2, 3].filter((n) => isWithheld(roomWith(true), n))).toEqual([2]);
  expect([1, 2, 3].filter((n) => isWithheld(roomWith(false), n))).toEqual([]);
});
