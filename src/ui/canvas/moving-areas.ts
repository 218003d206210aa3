/** Finds where a frame's moving parts are, so that the next frame can erase them without copying the whole canvas. */
import { boxAround, grow, type Box } from "./geometry.ts";
import { glyphSize, usesEnvelopes } from "./messages.ts";
import type { RenderFrame } from "./renderer.ts";

/** How far a streak reaches beyond its envelope's center or its pill's edge, in px at a layout scale of 1. */
const STREAK_REACH = 26;
/** How far the cross of a lost message reaches beyond the message's center, as a multiple of the message's size. */
const CROSS_REACH = 4;

/**
 * Returns boxes that contain a frame's messages and `dials`, in canvas coordinates. Only ordinary playback is worth
 * tracking, so the result is null for a paused run and for a frame that shows anything else, such as a gesture.
 */
export function movingAreas(frame: RenderFrame, dials: readonly Box[]): Box[] | null {
  const { scene, plan, marks, ghosts } = frame;
  const ordinary =
    scene.playing &&
    !(scene.pointed || scene.selected || scene.hashRing) &&
    // A design's dots are on every wire, so erasing them one by one would save nothing.
    !plan.decor &&
    !(frame.stroke || frame.dragPreview || frame.cutTarget) &&
    frame.pulses.length === 0 &&
    usesEnvelopes(marks, plan.layout) &&
    !marks.some(({ inFlood }) => inFlood);
  if (!ordinary) return null;
  const { r, scale } = plan.layout;
  const reach = Math.max(STREAK_REACH * scale, CROSS_REACH * glyphSize(r, marks.length)) + 2;
  const messages = [...marks, ...ghosts.map(({ mark }) => mark)];
  return [...dials, ...messages.map((mark) => grow(mark.pill ?? boxAround(mark, 0, 0), reach))];
}
