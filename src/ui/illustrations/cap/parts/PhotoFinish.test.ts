import { expect, test } from "vitest";
import { gapsOf } from "./PhotoFinish.tsx";

test.each([
  [-91, [0.91, 0]],
  [24, [0, 0.24]],
  [0, [0, 0]],
  [500, [0, 1]],
])("with a lead of %i ms, the winner is at the finish and the loser is behind it", (lead, gaps) => {
  expect(gapsOf(lead)).toEqual(gaps);
});
