/** Tests that the canvas handles 1,000 fully connected nodes without enumerating their million one-way links. */
import { describe, expect, it } from "vitest";
import type { NetworkFrame } from "../../worker/messages/frame.ts";
import type { Manifest } from "../../worker/messages/manifest.ts";
import { distance } from "./geometry.ts";
import { handlesOf } from "./handles.ts";
import { nodesNear, layOut, repaintBox } from "./layout.ts";
import { Planner } from "./plan.ts";
import type { Scene } from "./scene.ts";

const COLUMNS = 40;
const nodes = Array.from({ length: 1_000 }, (_, i) => ({
  id: `n${i + 1}`,
  kind: "member",
  place: { x: 0.02 + (0.96 * (i % COLUMNS)) / 39, y: 0.02 + (0.96 * Math.floor(i / COLUMNS)) / 24 },
}));
const manifest = { nodes, links: "all" } as unknown as Manifest;
const quiet: NetworkFrame = {
  cut: [],
  held: [],
  holdAll: false,
  holdTimers: false,
  partition: null,
  conditions: [],
};
const scene = (network: NetworkFrame, more: object = {}): Scene =>
  ({ manifest, network, presenter: false, selected: null, ...more }) as unknown as Scene;

describe("a large cluster", () => {
  it.each([
    [1_010, 450],
    [360, 420],
    [1_900, 820],
  ])("keeps its nodes apart on a canvas of %d × %d", (width, height) => {
    const { r, positions, largeCluster } = layOut(nodes, width, height, false);
    expect(largeCluster).toBe(true);
    expect(r).toBeGreaterThanOrEqual(2.5);
    const all = [...positions.values()];
    const gaps = all.flatMap((a, i) => all.slice(i + 1).map((b) => distance(a, b) - a.r - b.r));
    expect(gaps.reduce((min, gap) => Math.min(min, gap))).toBeGreaterThan(0);
  });

  it("finds the nodes near a point without scanning every node", () => {
    const layout = layOut(nodes, 1_010, 450, false);
    const here = layout.positions.get("n500")!;
    const near = nodesNear(layout, here, 40).map(({ id }) => id);
    const expected = [...layout.positions.values()]
      .filter(
        (position) => Math.abs(position.x - here.x) <= 40 && Math.abs(position.y - here.y) <= 40,
      )
      .map(({ id }) => id);
    expect(near.toSorted()).toEqual(expected.toSorted());
    const body = layOut(nodes.slice(0, 1), 1_010, 450, false).positions.get("n1")!;
    expect(repaintBox(here).width).toBeLessThan(repaintBox(body).width / 3);
  });

  it("creates the path between any two nodes on demand, keyed with the earlier node first", () => {
    const { paths, shown, states } = new Planner().of(scene(quiet), 1_010, 450);
    expect(paths.listed).toEqual([]);
    expect(shown).toEqual([]);
    expect(states.size).toBe(0);
    expect(paths.get("n2-n900")?.pair).toMatchObject({ a: "n2", b: "n900", there: true });
    expect(paths.get("n900-n2")).toBeUndefined();
    expect(paths.get("n2-n2000")).toBeUndefined();
    expect(paths.get("n2-n900")).toBe(paths.get("n2-n900"));
  });

  it("has handles around the current node, so that the arrow keys find the next one", () => {
    const plan = new Planner().of(scene(quiet), 1_010, 450);
    const frames = new Map(nodes.map(({ id }) => [id, { id, view: { cells: [], role: "" } }]));
    const at = (id: string | null) => {
      const pointed = id === null ? null : { type: "node", id };
      return handlesOf(scene(quiet, { nodes: frames, pointed }), plan, []).map(({ mark }) => mark);
    };
    expect(at(null)).toContain("n1");
    expect(at("n500")).toEqual(expect.arrayContaining(["n460", "n499", "n500", "n501", "n540"]));
    expect(at("n500").length).toBeLessThan(80);
  });

  it("shows only the links that the user has changed", () => {
    const planner = new Planner();
    planner.of(scene(quiet), 1_010, 450);
    const cut = { ...quiet, cut: [{ from: "n900", to: "n2" }] };
    const { shown, states } = planner.of(scene(cut), 1_010, 450);
    expect(shown.map(({ pair }) => pair.key)).toEqual(["n2-n900"]);
    expect(states.get("n2-n900")).toMatchObject({ cutBack: true, cutThere: false });
    expect(planner.of(scene(quiet), 1_010, 450).shown).toEqual([]);
  });
});
