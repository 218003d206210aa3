/** Loads and draws emblems: the small pictures in `public/emblems/` that say what a node is in a lesson's story. */
import { readSvg } from "../../../loading/download.ts";
import type { Box } from "../geometry.ts";
import type { Pen } from "./pen.ts";

/** The side of an emblem's bitmap, in pixels. It's enough for an enlarged node on a high-density screen. */
const RESOLUTION = 128;

const requested = new Map<string, Promise<void>>();
const bitmaps = new Map<string, HTMLCanvasElement>();

/** Returns an emblem's bitmap, once it has loaded. */
export const bitmapOf = (name: string): HTMLCanvasElement | undefined => bitmaps.get(name);

/** Returns whether an emblem can be drawn. */
export function hasEmblem(name: string): boolean {
  return bitmaps.has(name);
}

/** Downloads an emblem from the URL `folder` once, and retries if it's lost. It never rejects, because a node is complete without its emblem. */
export function loadEmblem(name: string, folder: string): Promise<void> {
  const loading = requested.get(name) ?? rasterize(name, folder).catch(() => undefined);
  requested.set(name, loading);
  return loading;
}

/** Turns an emblem into a bitmap, because a browser would otherwise render the SVG again for every repaint. */
async function rasterize(name: string, folder: string): Promise<void> {
  const image = new Image();
  image.src = await readSvg(`${folder}${name}.svg`);
  await image.decode();
  const bitmap = document.createElement("canvas");
  bitmap.width = bitmap.height = RESOLUTION;
  bitmap.getContext("2d")!.drawImage(image, 0, 0, RESOLUTION, RESOLUTION);
  bitmaps.set(name, bitmap);
}

/** Draws an emblem in its slot, on a round backing in the color `tint`. Until it has loaded, nothing is drawn. */
export function drawEmblem(pen: Pen, slot: Box, name: string, tint: string, down: boolean): void {
  const bitmap = bitmaps.get(name);
  if (!bitmap) return;
  const { ctx, palette } = pen;
  const r = slot.width / 2;
  const inset = slot.width * 0.15;
  const size = slot.width - 2 * inset;
  pen.disc(slot.x + r, slot.y + r, r, {
    fill: pen.tint(tint, 0.1),
    stroke: down ? palette.tone.crashed : palette.edge,
    width: r > 15 ? 2 : 1.5,
  });
  ctx.globalAlpha = down ? 0.35 : 1;
  ctx.imageSmoothingQuality = "high";
  ctx.drawImage(bitmap, slot.x + inset, slot.y + inset, size, size);
  ctx.globalAlpha = 1;
  pen.plates.push(slot);
}
