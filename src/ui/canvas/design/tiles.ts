/** Draws the nodes that differ from a lesson's: the tiles of a rack, and bodies that stand on a region's tint. */
import { mix } from "../rgb.ts";
import { inkColor, type Palette } from "../colors.ts";
import { boxAround } from "../geometry.ts";
import { drawNode, lightOf } from "../kit/draw-node.ts";
import { describeThreads } from "../kit/insides.ts";
import { Pen } from "../kit/pen.ts";
import { TILE } from "./blocks.ts";

const tinted = new WeakMap<Palette, Palette>();

/** Returns the palette whose paper is the inside of a region. */
export function regionPalette(palette: Palette): Palette {
  if (!tinted.has(palette)) {
    const paper = mix(palette.paper, palette.terms[0]!.fill, 0.05);
    tinted.set(palette, { ...palette, paper });
  }
  return tinted.get(palette)!;
}

export const drawInRegion: typeof drawNode = (ctx, palette, ...rest) =>
  drawNode(ctx, regionPalette(palette), ...rest);

const CROWN = "M-5 4 L-6 -3 L-3 0 L0 -5 L3 0 L6 -3 L5 4 Z";

/** Draws a node as a square that fills up with its busy threads. */
export const drawTile: typeof drawNode = (ctx, palette, position, frame, { nameOf }) => {
  const pen = new Pen(ctx, palette);
  const { view, status } = frame;
  const box = boxAround({ x: 0, y: 0 }, TILE - 5, TILE - 5);
  const [pool] = view.threads ?? [];
  pen.at(position, position.scale, () => {
    pen.rect(box, 4, { fill: palette.sunken });
    if (status === "crashed") {
      pen.rect(box, 4, { stroke: palette.tone.crashed, width: 1.2 });
      return pen.cross(0, 0, 4, palette.broken);
    }
    const height = pool ? (box.height * pool.busy.length) / pool.size : box.height;
    const fill = pool ? inkColor(palette, 1).fill : pen.tint(palette.tone[view.tone], 0.35);
    if (height > 0) pen.rect({ ...box, y: box.y + box.height - height, height }, 3, { fill });
    const light = view.overloaded ? "broken" : view.queue?.length ? "warning" : lightOf(frame);
    pen.rect(box, 4, {
      stroke: light === "good" ? palette.edge : palette[light],
      width: light === "good" ? 1.2 : 2,
      dash: view.shape === "dashed" ? [3, 2] : undefined,
    });
    if (status === "paused") pen.path("M-3 -4 L-3 4 M3 -4 L3 4", { stroke: palette.ink });
    else if (view.isLeader) pen.path(CROWN, { fill: palette.warning });
  });
  const description = [
    nameOf(frame.id),
    status === "up" ? view.role : status,
    status === "up" && view.threads && describeThreads(view.threads),
    view.queue?.length && `${view.queue.length} waiting`,
    status === "up" && view.caption,
  ]
    .filter(Boolean)
    .join(", ");
  return { occupied: [], signs: [{ ...position.box, description }], dials: [] };
};
