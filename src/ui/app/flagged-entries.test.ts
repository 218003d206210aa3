import { expect, test } from "vitest";
import { withFlaggedEntries } from "./flagged-entries.ts";
import { sceneOf } from "./pages/kit/sample-scene.ts";

test("marks only the entry that the violation names, and reuses the marked node", () => {
  const entry = { text: "", ink: 1 };
  const tapes = ["P0", "P1"].map((label) => ({ label, first: 4, entries: [entry, entry] }));
  const { nodes } = sceneOf(
    { title: "", text: "", nodes: [{ id: "b", body: "broker", view: { tapes } }] },
    false,
  );
  const flagged = [{ log: "P1", index: 5 }];
  const marked = withFlaggedEntries(nodes, flagged).get("b")!;
  expect(marked.view.tapes!.flatMap(({ entries }) => entries.map(({ state }) => state))).toEqual([
    undefined,
    undefined,
    undefined,
    "conflict",
  ]);
  expect(withFlaggedEntries(nodes, flagged).get("b")).toBe(marked);
});
