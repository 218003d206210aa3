import { expect, test } from "vitest";
import type { Manifest } from "../../worker/messages/manifest.ts";
import type { Palette } from "./colors.ts";
import { placeConditionLabels } from "./condition-labels.ts";
import type { DrawContext } from "./draw-context.ts";
import { boxesOverlap } from "./geometry.ts";
import { layOut } from "./layout.ts";
import { pairsOf, pathsOf, type PairState } from "./link-paths.ts";

const ctx = { measureText: (text: string) => ({ width: 8 * text.length }) } as DrawContext;

/** Places the labels of a ring of servers whose links have all been slowed down. */
function labelsOf(count: number, width: number, height: number) {
  const nodes = Array.from({ length: count }, (_, i) => ({
    id: `n${i}`,
    kind: "server",
    room: { rows: 1 },
    place: {
      x: 0.5 + 0.4 * Math.cos((i / count) * 2 * Math.PI),
      y: 0.5 + 0.4 * Math.sin((i / count) * 2 * Math.PI),
    },
  }));
  const links = nodes.map(({ id }, i) => ({ from: id, to: `n${(i + 1) % count}` }));
  const layout = layOut(nodes, width, height, false);
  const shown = pathsOf(pairsOf({ nodes, links } as unknown as Manifest), layout).listed;
  const states = new Map(
    shown.map(({ pair }) => [pair.key, { altered: "to B: 2.5s" } as PairState]),
  );
  const labels = placeConditionLabels(ctx, {} as Palette, { layout, shown, states });
  return { layout, boxes: labels.map(({ box }) => box) };
}

test.each([
  [3, 390, 300],
  [5, 390, 420],
  [6, 760, 460],
  [6, 1000, 650],
])("among %i nodes on a %i × %i canvas, no label covers a node or another label", (...size) => {
  const { layout, boxes } = labelsOf(...size);
  expect(boxes).not.toEqual([]);
  const bodies = [...layout.positions.values()].map(({ solid }) => solid);
  for (const box of boxes)
    expect([...bodies, ...boxes].filter((other) => boxesOverlap(box, other))).toEqual([box]);
});

test("up to six changed links get labels, and more get none", () => {
  expect(labelsOf(6, 1000, 650).boxes).toHaveLength(6);
  expect(labelsOf(7, 1000, 650).boxes).toEqual([]);
});
