import { expect, test } from "vitest";
import { SEARCHES, startOf } from "./lines.ts";

test("the shorter line can be slower, and a tied request starts in the faster one", () => {
  expect(startOf(SEARCHES[0]!, [0])).toEqual({ line: 0, wait: 900 });
  expect(startOf(SEARCHES[0]!, [0, 1])).toEqual({ line: 1, wait: 70 });
  expect(startOf(SEARCHES[2]!, [0, 1])).toEqual({ line: 0, wait: 50 });
});
