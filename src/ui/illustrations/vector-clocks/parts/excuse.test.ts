import { expect, test } from "vitest";
import type { History, Moment } from "../../../../protocols/vector-clocks/history.ts";
import { excuseOf } from "./excuse.ts";

const moment = (node: string, p: number, q: number, r: number, send: number | null): Moment => ({
  node,
  time: 0,
  vector: { p, q, r },
  send,
});

test.each([
  ["waiting", []],
  ["early", [moment("r", 1, 2, 1, 0)]],
  ["safe", [moment("r", 1, 4, 1, 0)]],
  ["busted", [moment("r", 3, 5, 1, 0)]],
])("Rosa’s vector can leave the excuse “%s”", (outcome, receives) => {
  const facts: History = {
    people: ["p", "q", "r"],
    moments: [
      moment("q", 1, 2, 0, null),
      moment("p", 2, 2, 0, 0),
      moment("q", 1, 3, 0, null),
      ...receives,
    ],
    flights: [{ id: 1, send: 0, to: "p", arrives: 0 }],
    topic: "excuse",
    until: 0,
  };
  expect(excuseOf(facts).outcome).toBe(outcome);
});
