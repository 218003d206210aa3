import { expect, test } from "vitest";
import { isMessageHighlighted, spotlitNodes } from "./highlight.ts";
import { layOut } from "./layout.ts";

const nodes = ["a", "b", "c"].map((id, i) => ({ id, kind: "server", place: { x: i / 2, y: 0.5 } }));
const layout = layOut(nodes, 900, 400, false);
const spotlit = (...ids: string[]) =>
  spotlitNodes({ nodes: new Set(ids), ways: new Set(), only: false }, layout).map(({ id }) => id);

test("highlighted nodes get a spotlight, unless every node is highlighted", () => {
  expect(spotlit("a", "c")).toEqual(["a", "c"]);
  expect(spotlit("a", "b", "c")).toEqual([]);
  expect(spotlitNodes(null, layout)).toEqual([]);
});

test("all of the servers get a spotlight only when they're being introduced", () => {
  const alice = { id: "alice", kind: "client", place: { x: 0.5, y: 0 } };
  const withClient = layOut([...nodes, alice], 900, 600, false);
  const servers = { nodes: new Set(["a", "b", "c"]), ways: new Set<string>() };
  expect(spotlitNodes({ ...servers, only: true }, withClient)).toEqual([]);
  expect(spotlitNodes({ ...servers, only: true, introduces: true }, withClient)).toHaveLength(3);
});

test("a highlighted node's messages are highlighted, unless the highlight lists its links", () => {
  const highlight = { nodes: new Set(["a", "b"]), ways: new Set(["a>b"]), only: false };
  expect(isMessageHighlighted(highlight, { from: "a", to: "c" })).toBe(true);
  expect(isMessageHighlighted(highlight, { from: "c", to: "a" })).toBe(false);
  expect(isMessageHighlighted({ ...highlight, only: true }, { from: "a", to: "c" })).toBe(false);
});
