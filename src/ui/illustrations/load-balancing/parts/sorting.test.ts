import { expect, test } from "vitest";
import { requestsOf, type Path } from "./sorting.ts";

const outcomesOf = (round: number, sent: readonly Path[]) =>
  requestsOf(round, sent).map(({ isServed }) => isServed);

test("a request is served only by its own kind of server", () => {
  expect(outcomesOf(0, ["/pay", "/pay"])).toEqual([true, false, null, null]);
});

test.each([0, 1, 2, 3, 4])("in round %i, reading wins and repeating doesn't", (round) => {
  const paths = requestsOf(round, []).map(({ path }) => path);
  expect(outcomesOf(round, paths)).toEqual([true, true, true, true]);
  for (const path of paths) expect(outcomesOf(round, [path, path, path, path])).toContain(false);
  expect(outcomesOf(round + 1, paths)).toContain(false);
});
