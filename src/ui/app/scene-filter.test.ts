import { expect, test } from "vitest";
import type { Manifest } from "../../worker/messages/manifest.ts";
import { layOut } from "../canvas/layout.ts";
import type { Run } from "../store/run.ts";
import type { SceneView } from "../store/slices/scene.ts";
import { SceneFilter, stagedManifest } from "./scene-filter.ts";

test("a user keeps the same face when a scene hides other users", () => {
  const nodes = ["c1", "c2", "c3"].map((id, i) => ({
    id,
    kind: "client",
    place: { x: 0.2 + 0.3 * i, y: 0.5 },
  }));
  const view = { places: [{ id: "c3", x: 0.5, y: 0.5 }], phonePlaces: null, ways: new Set() };
  const { manifest } = new SceneFilter().of(
    view as unknown as SceneView,
    { nodes, links: "all" } as unknown as Manifest,
    { nodes: new Map(), network: {} } as unknown as Run,
  );
  const lookIn = (cast: Manifest["nodes"]) =>
    layOut(cast, 900, 500, false).positions.get("c3")!.look;
  expect([lookIn(nodes), lookIn(manifest.nodes)]).toEqual([2, 2]);
});

test("the canvas reuses a layout that was tried for the same scene and size", () => {
  const place = { id: "n1", x: 0.5, y: 0.5 };
  const manifest = {
    nodes: [{ id: "n1", kind: "server", place }],
    links: "all",
  } as unknown as Manifest;
  const view = { places: [place], ways: new Set<string>() };
  const layoutOf = (scene: typeof view, height: number) =>
    layOut(stagedManifest(manifest, scene).nodes, 400, height, true);
  const tried = layoutOf(view, 300);
  expect(layoutOf(view, 360).height).toBe(360);
  expect(layoutOf({ ...view }, 300)).toBe(tried);
  expect(layoutOf({ ...view, places: [{ ...place, x: 0.2 }] }, 300)).not.toBe(tried);
});
