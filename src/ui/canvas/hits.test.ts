import { describe, expect, it } from "vitest";
import type { Manifest } from "../../worker/messages/manifest.ts";
import { hit, MOUSE, nearestHitPoint, nearestPath, sameTarget } from "./hits.ts";
import { layOut } from "./layout.ts";
import { pathsOf, pairsOf, pointOn } from "./link-paths.ts";

const manifest = {
  nodes: [
    { id: "n1", kind: "server", place: { x: 0.2, y: 0.5 } },
    { id: "n2", kind: "server", place: { x: 0.8, y: 0.5 } },
  ],
  links: [
    { from: "n1", to: "n2" },
    { from: "n2", to: "n1" },
  ],
} as unknown as Manifest;
const layout = layOut(manifest.nodes, 1000, 400, false);
const paths = pathsOf(pairsOf(manifest), layout).listed;
const n1 = layout.positions.get("n1")!;

describe("hit testing", () => {
  it("finds the nearest message within reach", () => {
    const hitPoints = [
      { id: 1, x: 100, y: 100 },
      { id: 2, x: 108, y: 100 },
    ];
    expect(nearestHitPoint({ x: 106, y: 101 }, hitPoints, 10)?.id).toBe(2);
    expect(nearestHitPoint({ x: 130, y: 100 }, hitPoints, 10)).toBeUndefined();
  });

  it("prefers a node's body to a message on top of it", () => {
    const hitPoints = [{ id: 1, x: n1.x + 4, y: n1.y }];
    expect(hit(n1, { layout, hitPoints, paths }, MOUSE)).toEqual({ type: "node", id: "n1" });
  });

  it("prefers a message to the link that it's on", () => {
    const middle = pointOn(paths[0]!, 0.5);
    const hitPoints = [{ id: 7, x: middle.x + 5, y: middle.y }];
    expect(hit(middle, { layout, hitPoints, paths }, MOUSE)).toEqual({ type: "message", id: 7 });
    expect(hit(middle, { layout, hitPoints: [], paths }, MOUSE)).toEqual({
      type: "link",
      from: "n1",
      to: "n2",
    });
  });

  it("finds nothing on empty canvas", () => {
    expect(hit({ x: 500, y: 20 }, { layout, hitPoints: [], paths }, MOUSE)).toBeNull();
  });
});

it("compares targets by type and ID", () => {
  expect(sameTarget({ type: "node", id: "n1" }, { type: "node", id: "n1" })).toBe(true);
  expect(sameTarget({ type: "message", id: 1 }, { type: "event", id: 1 })).toBe(false);
  expect(sameTarget({ type: "link", from: "a", to: "b" }, null)).toBe(false);
});

it("picks the shorter of two links that run along each other", () => {
  const straight = (length: number) => ({
    ...paths[0]!,
    bent: false,
    from: { x: 0, y: 0 },
    to: { x: length, y: 0 },
    length,
  });
  const [short, long] = [straight(100), straight(300)];
  for (const both of [
    [short, long],
    [long, short],
  ]) {
    expect(nearestPath({ x: 50, y: 2 }, both, 8)).toBe(short);
    expect(nearestPath({ x: 200, y: 2 }, both, 8)).toBe(long);
  }
});
