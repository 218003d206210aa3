import { expect, test } from "vitest";
import { nameCollisions } from "./typed-names.ts";

const ids = ["n1", "n2", "cache"];

test("a name may repeat its own node's ID or name, and absent nodes are ignored", () => {
  const names = { n1: "A", cache: "Cache", n3: "A" };
  expect(nameCollisions(ids, { names, childNames: { n1: "A", partition: "A" } })).toEqual([]);
});

test("a name collides with another node's ID, or with its name at any level", () => {
  expect(nameCollisions(ids, { names: { n1: "Cache" } })).toEqual([
    "“Cache” names n1, but it also means cache",
  ]);
  expect(nameCollisions(ids, { names: { n1: "Web 1" }, childNames: { n2: "web1" } })).toEqual([
    "“web1” names n2, but it also means n1",
  ]);
});
