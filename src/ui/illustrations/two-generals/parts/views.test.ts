import { expect, test } from "vitest";
import type { ProofNight } from "../../../../protocols/two-generals/proof.ts";
import { VIEWS } from "./rulebook.ts";
import { viewsOf } from "./views.ts";

const NIGHTS: ProofNight[] = [
  { night: 1, received: 2, isLost: false, sameFor: null },
  { night: 2, received: 1, isLost: true, sameFor: 0 },
  { night: 3, received: 0, isLost: true, sameFor: 1 },
  { night: 4, received: -1, isLost: true, sameFor: 0 },
  { night: null, received: -1, isLost: false, sameFor: 1 },
].map((night) => ({ ...night, last: 2, attacks: null }));

test("the proof has the same boxes as the puzzle", () => {
  const boxes = [0, 1].flatMap((side) => viewsOf(NIGHTS, side).map((view) => ({ ...view, side })));
  expect(boxes.filter(({ text }) => text !== "no plan")).toEqual(VIEWS);
});

test("a night keeps its own box while a messenger is still running", () => {
  expect(viewsOf([NIGHTS[0]!, { ...NIGHTS[1]!, isLost: false }], 0)).toHaveLength(2);
});
