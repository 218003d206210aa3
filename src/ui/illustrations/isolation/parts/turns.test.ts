import { expect, test } from "vitest";
import { ticketsAfter, writersOf, type Turns } from "./turns.ts";

const turnsOf = (order: string): Turns => order.split("").map((name) => "AB".indexOf(name));
const statesAfter = (order: string) => ticketsAfter(turnsOf(order)).map(({ state }) => state);

test("a dinner is mixed only if one doctor’s writes both fall between the other’s", () => {
  const isMixed = (order: string) =>
    writersOf(turnsOf(order), 0)[1] !== writersOf(turnsOf(order), 1)[1];
  expect(["AABB", "ABAB", "ABBA", "BAAB", "BABA", "BBAA"].filter(isMixed)).toEqual([
    "ABBA",
    "BAAB",
  ]);
});

test("timestamp ordering aborts the older of two overlapping doctors", () => {
  for (const order of ["ABAB", "ABBA"]) expect(statesAfter(order)).toEqual(["aborted", "off"]);
  for (const order of ["BAAB", "BABA"]) expect(statesAfter(order)).toEqual(["off", "aborted"]);
});

test("a doctor who starts after the other has left stays", () => {
  expect(statesAfter("AAB")).toEqual(["off", "stays"]);
});
