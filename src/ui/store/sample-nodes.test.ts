import { expect, test } from "vitest";
import { sampleNodes } from "./sample-nodes.ts";

const nodes = (count: number) => Array.from({ length: count }, (_, i) => ({ id: `n${i + 1}` }));

test("samples a large cluster and always includes the chosen node", () => {
  expect(sampleNodes(nodes(1_000), 3, null)).toEqual(nodes(3));
  expect(sampleNodes(nodes(1_000), 3, "n2")).toEqual(nodes(3));
  expect(sampleNodes(nodes(1_000), 3, "n900").map(({ id }) => id)).toEqual(["n900", "n1", "n2"]);
});

test("returns every node of a smaller cluster", () => {
  const all = nodes(100);
  expect(sampleNodes(all, 3, "n90")).toBe(all);
});
