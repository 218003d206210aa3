import { expect, test } from "vitest";
import type { Manifest } from "../../worker/messages/manifest.ts";
import { layOut } from "../canvas/layout.ts";
import type { Run } from "../store/run.ts";
import type { SceneView } from "../store/slices/scene.ts";
import { SceneFilter } from "./scene-filter.ts";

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
