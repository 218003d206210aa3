import { expect, test } from "vitest";
import type { NodeFrame } from "../../../worker/messages/frame.ts";
import { flaggedNodes } from "./highlighted.ts";

test.each([
  [
    "a stale read marks the reader but not the writer",
    { service: "degraded", note: "stale" },
    ["bob", "n1"],
  ],
  [
    "two correct answers that conflict mark both clients",
    { service: "served" },
    ["alice", "bob", "n1"],
  ],
  ["a timeout doesn't clear the other client", { service: "failed" }, ["alice", "bob", "n1"]],
])("%s", (_, latest, expected) => {
  const nodes = new Map<string, unknown>([
    ["alice", { outcomes: { latest: { service: "served" } } }],
    ["bob", { outcomes: { latest } }],
    ["n1", {}],
  ]) as Map<string, NodeFrame>;
  expect(flaggedNodes(nodes, [...nodes.keys()])).toEqual(expected);
});
