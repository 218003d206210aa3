import { expect, test } from "vitest";
import type { NodeInfo } from "../../../worker/messages/manifest.ts";
import { detailOf, layOut } from "../../canvas/layout.ts";
import { extraHeight } from "./extra-height.ts";

const databases = (room: NonNullable<NodeInfo["room"]>): NodeInfo[] =>
  Array.from({ length: 6 }, (_, i) => ({
    id: `n${i}`,
    kind: "server",
    body: "database",
    room,
    place: { x: 0.1 + 0.4 * (i % 3), y: i < 3 ? 0.2 : 0.8 },
  }));
const nodes = databases({ rows: 3 });
const LOW = { width: 390, height: 180 };
const detailAt = (height: number) => detailOf(layOut(nodes, 390, height, true, { exact: true }));

test("a canvas grows just enough to keep the nodes' rows", () => {
  const height = LOW.height + extraHeight(nodes, LOW, 100);
  expect([height - 6, height].map(detailAt)).toEqual(["small", "brief"]);
});

test("a canvas doesn't grow if that is needless or wouldn't be enough", () => {
  expect(extraHeight(nodes, { width: 390, height: 320 }, 100)).toBe(0);
  expect(extraHeight(databases({}), { width: 390, height: 110 }, 100)).toBe(0);
  expect(extraHeight(nodes, LOW, 12)).toBe(0);
});
