import { expect, test } from "vitest";
import { rendererFor } from "./view.ts";

test.each([
  [{ p: 4, q: 3, r: 6 }, "clock (4,3,6)"],
  [{ p: 13, q: 11, r: 16 }, "(13,11,16)"],
])("a clock's tag keeps its label only while every entry fits", (vector, text) => {
  expect(rendererFor("clock").down({ vector })).toMatchObject({ rows: [{ text }] });
});
