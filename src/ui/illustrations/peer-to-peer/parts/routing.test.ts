import { expect, test } from "vitest";
import { fateOf } from "./routing.ts";

const PEERS = [1, 8, 14, 21, 32, 38, 42, 48, 51, 56];
const ROUTING = {
  size: 64,
  start: 56,
  tables: Object.fromEntries(PEERS.map((peer) => [peer, PEERS])),
  errands: [
    { asker: "Dave", start: 56, key: 45, departed: null },
    { asker: "Alice", start: 8, key: 40, departed: 42 },
  ],
};

test.each([
  [0, [56, 32], "going"],
  [0, [56, 32, 42, 48], "found"],
  [0, [56, 32, 48], "overshot"],
  [0, [56, 32, 1], "overshot"],
  [0, [56, 8, 32, 42], "late"],
  [1, [8, 42], "gone"],
  [1, [8, 32, 48], "overshot"],
  [1, [8, 32, 38, 48], "found"],
  [1, [8, 32, 38, 56], "overshot"],
])("in round %s, the route %j is %s", (round, route, fate) => {
  expect(fateOf(ROUTING, ROUTING.errands[round]!, route)).toBe(fate);
});
