/** Keeps a photo of the stage for each exercise that the learner has solved since the page loaded. */
import { copyWithoutControls } from "../picture-legend/copy-without-controls.ts";

export type Photo = SVGSVGElement | HTMLCanvasElement;

const photos = new Map<string, Photo>();

/** The width of a photo of the canvas, in pixels. It's twice the width of the album's largest frame. */
const BITMAP_WIDTH = 460;

/** Identifies an exercise. A child's story has its own pictures, and `scene` counts from 0. */
export function photoKey(lesson: string | null, scene: number, isChild: boolean): string {
  return [lesson, scene, isChild].join();
}

function copyOfCanvas(canvas: HTMLCanvasElement): HTMLCanvasElement {
  const copy = document.createElement("canvas");
  copy.width = BITMAP_WIDTH;
  copy.height = (BITMAP_WIDTH * canvas.height) / canvas.width;
  copy.ariaLabel = "The network";
  const context = copy.getContext("2d")!;
  context.imageSmoothingQuality = "high";
  context.drawImage(canvas, 0, 0, copy.width, copy.height);
  return copy;
}

/** Copies the stage's illustration, or its canvas if there is no illustration. Returns null if it's empty. */
function copyStage(): Photo | null {
  const picture = document.querySelector<SVGSVGElement>("#stage [data-illustration]");
  const canvas = document.querySelector<HTMLCanvasElement>(
    "#stage [data-canvas]:not([inert]) canvas",
  );
  if (picture) return copyWithoutControls(picture);
  return canvas?.width && canvas.height ? copyOfCanvas(canvas) : null;
}

/** Keeps a copy of the stage under this key. */
export function takePhoto(key: string): void {
  const photo = copyStage();
  if (photo) photos.set(key, photo);
}

/** Returns the latest photo that was taken with this key, if there is one. */
export function findPhoto(key: string): Photo | undefined {
  return photos.get(key);
}
