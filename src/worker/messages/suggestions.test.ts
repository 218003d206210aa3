import { expect, test } from "vitest";
import { namesMissingNode } from "./suggestions.ts";

const cast = {
  nodes: [{ id: "b1", kind: "broker", place: { x: 0, y: 0 } }],
  names: { broker: "Broker", b1: "Broker 1", b2: "Broker 2" },
};
const isStale = (student: string): boolean =>
  namesMissingNode({ text: { five: "", student }, done: "crash" }, cast);

test("a suggestion is stale only if it names a node that isn't in the run", () => {
  expect(isStale("Crash Broker 1.")).toBe(false);
  expect(isStale("Crash Broker 2.")).toBe(true);
  expect(isStale("Crash the broker.")).toBe(true);
});
