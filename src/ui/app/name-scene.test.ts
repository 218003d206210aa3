import { expect, test } from "vitest";
import type { Parts } from "../../worker/messages/frame.ts";
import type { Names } from "../../worker/messages/names.ts";
import { rowText } from "../canvas/kit/insides.ts";
import { nameScene } from "./name-scene.ts";
import { sceneOf } from "./pages/kit/sample-scene.ts";

const PARK = { key: "x", value: "Park" };
const unchanged = (text: string): string => text;

/** Returns the text of each row that the canvas draws for a node with these rows. */
function drawn(rows: NonNullable<Parts["rows"]>, quiet: boolean, reword = unchanged): string[] {
  const names: Names = { byId: new Map(), nameOf: unchanged, rename: unchanged, reword };
  const scene = sceneOf(
    { title: "", text: "", nodes: [{ id: "n1", body: "database", view: { rows } }] },
    false,
  );
  return nameScene({ ...scene, quiet }, names)
    .nodes.get("n1")!
    .view.rows!.map(rowText);
}

test("a child sees only the value when a node shows one key", () => {
  expect(drawn([PARK], true)).toEqual(["Park"]);
  expect(drawn([PARK, { key: "x", value: "Zoo" }], true)).toEqual(["Park", "Zoo"]);
});

test("a child sees the keys when a node shows more than one", () => {
  expect(drawn([PARK, { key: "y", value: "Zoo" }], true)).toEqual(["x = Park", "y = Zoo"]);
});

test("a child sees the story's word for a key", () => {
  const reword = (text: string) => (text === "x" ? "plan" : text);
  expect(drawn([PARK, { key: "y", value: "Zoo" }], true, reword)).toEqual([
    "plan = Park",
    "y = Zoo",
  ]);
});

test("a student always sees the key", () => {
  expect(drawn([PARK], false)).toEqual(["x = Park"]);
});

test("only a child sees the story's emblem on a node", () => {
  const names: Names = { byId: new Map(), nameOf: unchanged, rename: unchanged, reword: unchanged };
  const scene = sceneOf({ title: "", text: "", nodes: [{ id: "n1", body: "database" }] }, false);
  const manifest = {
    ...scene.manifest,
    nodes: scene.manifest.nodes.map((node) => ({ ...node, emblem: "hospital" })),
    childNames: { "emblem hospital": "house" },
  };
  const emblemOf = (quiet: boolean) =>
    nameScene({ ...scene, manifest, quiet }, names).manifest.nodes[0]!.emblem;
  expect([emblemOf(true), emblemOf(false)]).toEqual(["house", "hospital"]);
});
