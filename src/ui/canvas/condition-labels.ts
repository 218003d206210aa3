/** Labels the links whose conditions, such as latency or loss, differ from the scenario's. */
import type { Palette } from "./colors.ts";
import { drawLabel, type DrawContext } from "./draw-context.ts";
import { boxAround, boxesOverlap, isInside, placeBox, type Box } from "./geometry.ts";
import { MIN_FONT_SIZE } from "./kit/pen.ts";
import { isCut, pointOn } from "./link-paths.ts";
import type { Plan } from "./plan.ts";

/** With more changed links than this, they only get icons. */
const MAX_LABELS = 6;
/** The space between the center of a link's icon and its label, in px. */
const GAP = 14;
/** The sides of an icon on which its label can go, best first. */
const SIDES = [
  [0, 1],
  [0, -1],
  [1, 0],
  [-1, 0],
] as const;

/**
 * Finds a place beside each changed link's icon for its label, in CSS pixels. A label is left out if it would cover a
 * part of a node, an icon, or another label, because hovering over the link also shows its conditions.
 */
export function placeConditionLabels(
  ctx: DrawContext,
  palette: Palette,
  { layout, shown, states }: Pick<Plan, "layout" | "shown" | "states">,
): { readonly box: Box; readonly text: string; readonly font: string }[] {
  const changed = shown.flatMap((path) => {
    const state = states.get(path.pair.key);
    const text = isCut(path.pair, state) ? null : state?.altered;
    return text ? [{ text, at: pointOn(path, path.anchor) }] : [];
  });
  if (changed.length === 0 || changed.length > MAX_LABELS) return [];
  const size = Math.max(MIN_FONT_SIZE, Math.min(15, layout.r * 0.24));
  const font = `450 ${size}px ${palette.mono}`;
  ctx.font = font;
  const taken = [
    ...changed.map(({ at }) => boxAround(at, GAP, GAP)),
    ...[...layout.positions.values()].flatMap((node) =>
      node.anatomy
        ? [
            node.solid,
            ...Object.values(node.anatomy.slots).map((box) => placeBox(box, node, node.scale)),
          ]
        : [],
    ),
  ];
  return changed.flatMap(({ text, at }) => {
    const [width, height] = [Math.ceil(ctx.measureText(text).width + size), Math.ceil(size * 1.7)];
    const centers = {
      x: width / 2,
      y: height / 2,
      width: layout.width - width,
      height: layout.height - height,
    };
    const box = SIDES.map(([x, y]) => ({
      x: at.x + x * (GAP + width / 2),
      y: at.y + y * (GAP + height / 2),
    }))
      .filter((center) => isInside(center, centers))
      .map((center) => boxAround(center, width, height))
      .find((place) => !taken.some((other) => boxesOverlap(place, other)));
    if (!box) return [];
    taken.push(box);
    return { box, text, font };
  });
}

/** Draws the labels. Call it after drawing every link, so that no line crosses one. */
export function drawConditionLabels(ctx: DrawContext, palette: Palette, plan: Plan): void {
  for (const { box, text, font } of placeConditionLabels(ctx, palette, plan))
    drawLabel(ctx, palette, box, text, {
      font,
      ink: palette.ink2,
      edge: palette.unknown,
      round: 5,
    });
}
