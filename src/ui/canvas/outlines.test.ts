import { expect, test } from "vitest";
import type { Outline } from "../../worker/messages/frame.ts";
import type { Palette } from "./colors.ts";
import type { DrawContext } from "./draw-context.ts";
import { isInside } from "./geometry.ts";
import { layOut } from "./layout.ts";
import { hull, placeOutlineLabels } from "./outlines.ts";

const nodes = [0, 1].map((at) => ({ id: `n${at}`, kind: "server", place: { x: at, y: at } }));
const layout = layOut(nodes, 390, 400, false);

test.each([0, 6, 12])("an outline that is grown by %i px stays on the canvas", (grown) => {
  const corners = hull([...layout.positions.values()], grown, layout);
  expect(corners.filter(([x, y]) => !isInside({ x, y }, { ...layout, x: 0, y: 0 }))).toEqual([]);
});

test("an outline without a label reserves no box", () => {
  const ctx = { measureText: () => ({ width: 40 }) } as unknown as DrawContext;
  const outlines = ["", "read"].map((label): Outline => ({
    label,
    nodes: ["n1"],
    tone: "read",
    incomplete: false,
  }));
  const boxes = placeOutlineLabels(ctx, {} as Palette, layout, outlines);
  expect(boxes.map(({ outline }) => outline.label)).toEqual(["read"]);
});
