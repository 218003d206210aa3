import { expect, test } from "vitest";
import { countsShown } from "./counts.ts";

const shownAt = (...ids: string[]) =>
  countsShown(
    ids.map((id) => ({ id, forwarded: 1, isShut: false, left: {} })),
    [{ client: "bot" }],
  ).map(({ gate, client }) => `${client} at ${gate.id}`);

test("a lone gateway shows both clients’ counts", () => {
  expect(shownAt("g1")).toEqual(["alice at g1", "bot at g1"]);
});

test("two gateways each show their own count of Bot’s requests", () => {
  expect(shownAt("g1", "g2")).toEqual(["bot at g1", "bot at g2"]);
});
