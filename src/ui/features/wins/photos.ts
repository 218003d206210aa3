/** Keeps a photo of the stage for each exercise that the learner has solved since the page loaded. */
import { copyWithoutControls } from "../picture-legend/copy-without-controls.ts";

const photos = new Map<string, SVGSVGElement>();

/** Identifies an exercise. A child's story has its own pictures, and `scene` counts from 0. */
export function photoKey(lesson: string | null, scene: number, isChild: boolean): string {
  return [lesson, scene, isChild].join();
}

/** Copies the illustration that fills the stage, if there is one. */
export function takePhoto(key: string): void {
  const picture = document.querySelector("#stage [data-illustration]");
  if (picture) photos.set(key, copyWithoutControls(picture as SVGSVGElement));
}

export function photoOf(key: string): SVGSVGElement | undefined {
  return photos.get(key);
}
