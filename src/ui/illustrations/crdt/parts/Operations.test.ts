import { expect, test } from "vitest";
import { labelsOf } from "./Operations.tsx";

test("a write counts as resent only if its timestamp repeats", () => {
  const sends = [1, 2, 2].map((counter, id) => ({ id, time: 0, stamp: { counter, by: "n1" } }));
  const operations = sends.map(({ id }) => ({ id, from: "n1", label: "Picnic" }));
  expect(labelsOf(operations, sends)).toEqual([
    { words: "Picnic (1, n1)", isResent: false },
    { words: "Picnic (2, n1)", isResent: false },
    { words: "Picnic (2, n1)", isResent: true },
  ]);
});
