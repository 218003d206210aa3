import { expect, test } from "vitest";
import { probe } from "./probe.ts";

const withCuts = (...cuts: string[]) => probe("n1", "n2", ["n3", "n4"], cuts);

test("no helper is asked while the direct link works", () => {
  expect(withCuts("n1-n3")).toEqual({ crossed: ["n1-n2"], answered: [["n1", "n2"]] });
});

test("one working detour is enough", () => {
  expect(withCuts("n1-n2", "n1-n3", "n2-n3").answered).toEqual([["n1", "n4", "n2"]]);
});

test("a cut on every route leaves the asker without an ack", () => {
  expect(withCuts("n1-n2", "n1-n3", "n2-n4")).toEqual({ crossed: ["n1-n4"], answered: [] });
});
