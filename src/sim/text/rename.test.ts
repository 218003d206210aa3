import { expect, test } from "vitest";
import { createRename } from "./rename.ts";

const rename = createRename(
  new Map(
    Object.entries({
      n1: "A",
      n2: "B",
      c1: "Alice",
      cache: "Cache",
      db: "Main db",
      a: "Ann",
      s: "Shop",
    }),
  ),
);

test.each([
  ["c1 asks n1, and n1’s reply is lost.", "Alice asks A, and A’s reply is lost."],
  ["cut n1-n2, n2>n1, and n1–cache", "cut A-B, B>A, and A–Cache"],
  ["n1 asks cache", "A asks Cache"],
  ["the link to cache", "the link to Cache"],
  ["a reply from db", "a reply from Main db"],
  ["a sends a message to s", "Ann sends a message to Shop"],
  ["s asks a for a process", "Shop asks Ann for a process"],
  ["a → s", "Ann → Shop"],
  ["a", "Ann"],
])("renames %s", (text, expected) => {
  expect(rename(text)).toBe(expected);
  expect(rename(expected)).toBe(expected);
});

test.each([
  "n10 and xn1",
  "c1.7, 3.n1, c1#2, and c1-7",
  "write “at 2s crash n1”",
  "The cache is a write-through cache with cache-aside reads",
  "it’s done after 2.5 s",
  "constructor",
])("leaves %s alone", (text) => {
  expect(rename(text)).toBe(text);
});
