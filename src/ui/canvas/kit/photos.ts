/** Draws instant photos: a small picture in a frame, with its label underneath. */
import type { Parts } from "../../../worker/messages/frame.ts";
import { inkColor } from "../colors.ts";
import type { Box } from "../geometry.ts";
import { lazyParts } from "./lazy-parts.ts";
import { DASHED, type Pen } from "./pen.ts";

type Photo = NonNullable<Parts["photos"]>[number];

const LABEL_HEIGHT = 20;
/** Subjects are drawn around the origin for a picture of this height, and scaled to fit. */
const SUBJECT_HEIGHT = 44;

interface PhotoOptions {
  readonly count: number;
  readonly down: boolean;
  /** Whether this is the child's level. */
  readonly quiet: boolean;
  /** Whether to draw a dashed frame while there are no photos. */
  readonly placeholder: boolean;
}

/** Draws the last `count` photos side by side. A pending photo has a dashed frame, and a crashed node's are pale. */
export function drawPhotos(
  pen: Pen,
  slot: Box,
  photos: readonly Photo[],
  { count, down, quiet, placeholder }: PhotoOptions,
): void {
  const { palette } = pen;
  const shown = photos.slice(-count);
  const step = slot.width / count;
  const frameAt = (i: number, of: number): Box => ({
    x: slot.x + ((count - of) / 2 + i) * step + 1,
    y: slot.y + 2,
    width: step - 2,
    height: slot.height - 4,
  });
  if (shown.length === 0 && placeholder) pen.vacancy(frameAt(0, 1), 6);
  shown.forEach(({ value, label, subject, childSubject = subject, pending }, i) => {
    const frame = frameAt(i, shown.length);
    const color = inkColor(palette, down ? undefined : value).edge;
    const dash = pending ? DASHED : undefined;
    pen.rect(frame, 3, { fill: palette.surface, stroke: color, width: 1.6, dash });
    const height = frame.height - LABEL_HEIGHT - 3;
    const picture = { x: frame.x + 3, y: frame.y + 3, width: frame.width - 6, height };
    pen.rect(picture, 2, { fill: pen.tint(color, 0.35) });
    const x = frame.x + frame.width / 2;
    const scale = Math.min(1, height / SUBJECT_HEIGHT);
    pen.at({ x, y: picture.y + height - (scale * SUBJECT_HEIGHT) / 2 }, scale, () => {
      if (down) pen.ctx.globalAlpha *= 0.35;
      lazyParts.subjects?.SUBJECTS[quiet ? childSubject : subject](pen, color);
    });
    pen.text(label, x, picture.y + height + LABEL_HEIGHT / 2 - 1, { max: frame.width - 2 });
    pen.plates.push(frame);
    pen.sign(frame, label);
  });
}
