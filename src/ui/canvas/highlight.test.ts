import { expect, test } from "vitest";
import { spotlitNodes } from "./highlight.ts";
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
