import { expect, test } from "vitest";
import type { Manifest } from "../../worker/messages/manifest.ts";
import { withoutIdleLinks } from "./idle-links.ts";
import { layOut } from "./layout.ts";
import { pairsOf, pathsOf, type PairState } from "./link-paths.ts";

const nodes = ["a", "b", "c", "d", "e"].map((id, i) => ({
  id,
  kind: "server",
  place: { x: 0.5 + 0.35 * Math.sin(i * 1.257), y: 0.5 - 0.35 * Math.cos(i * 1.257) },
}));
const layout = layOut(nodes, 800, 800, false);
const RING = "a-b a-e b-c c-d d-e";
const MESH = `${RING} a-c a-d b-d b-e c-e`;
const STAR = ["a>b", "c>a", "a>d", "a>e"];

/** Returns the links that are drawn. `faults` says whether a partition is the cause of each link's fault. */
function drawn(keys: string, busy: readonly string[], faults: Record<string, boolean> = {}) {
  const links = keys.split(" ").map((key) => ({ from: key[0], to: key[2] }));
  const { listed } = pathsOf(pairsOf({ nodes, links } as unknown as Manifest), layout);
  const states = new Map(
    Object.entries(faults).map(([key, partitioned]) => [key, { partitioned } as PairState]),
  );
  return withoutIdleLinks(listed, states, new Set(busy), layout)
    .map(({ pair, faint }) => `${pair.key}${faint ? " (faint)" : ""}`)
    .toSorted()
    .join(" ");
}

test("a mesh in which only the leader talks becomes a star", () => {
  expect(drawn(MESH, STAR)).toBe("a-b a-c a-d a-e");
});

test("an idle mesh stays connected, and a ring keeps all of its links", () => {
  expect(drawn(MESH, [])).toBe(RING);
  expect(drawn(RING, ["a>b"])).toBe(RING);
});

test("a cut link stays, and so does a way around it", () => {
  expect(drawn(MESH, STAR, { "a-b": false })).toMatch(/a-b.* b-c/);
});

test("a link across a partition stays only if it's busy", () => {
  const faults = { "a-b": true, "a-c": true, "a-d": true, "a-e": true };
  expect(drawn(MESH, ["a>b"], faults).match(/a-./g)).toEqual(["a-b"]);
});
