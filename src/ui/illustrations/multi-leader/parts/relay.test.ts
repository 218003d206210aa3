import { expect, test } from "vitest";
import { canBlock, relay, repaired, TOPOLOGIES } from "./relay.ts";

test("without a crash, every topology delivers the write to everyone", () => {
  for (const topology of TOPOLOGIES) expect(relay(topology, null).stranded).toEqual([]);
});

test("a crash strands the rest of a ring, and the hub's crash strands a star", () => {
  const stranded = TOPOLOGIES.map((one) => [1, 2, 3].map((i) => relay(one, i).stranded));
  expect(stranded).toEqual([
    [[], [1], [1, 2]],
    [[], [1, 3], []],
    [[], [], []],
  ]);
});

test("a repaired ring or star reaches every running leader", () => {
  expect(relay(repaired(TOPOLOGIES[0]!, 3), 3).stranded).toEqual([]);
  expect(relay(repaired(TOPOLOGIES[1]!, 2), 2).stranded).toEqual([]);
});

test("only all-to-all survives every crash", () => {
  expect(TOPOLOGIES.map(canBlock)).toEqual([true, true, false]);
});
