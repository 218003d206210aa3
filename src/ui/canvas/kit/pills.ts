/** Draws messages as pills that carry their payload, as plain envelopes where a pill has no room, or as streams. */
import { inkColor, type Palette } from "../colors.ts";
import { boxAround, boxesOverlap, grow, type Box, type Point } from "../geometry.ts";
import type { Layout } from "../layout.ts";
import type { LinkPath } from "../link-paths.ts";
import { traceAround } from "../links.ts";
import type { Mark } from "../messages.ts";
import { pathBetween, type Plan } from "../plan.ts";
import type { Pen } from "./pen.ts";

const HEIGHT = 24;
const MAX_TEXT_WIDTH = 168;
/** The sideways shifts that a pill tries, in px, when its place on the link is taken. */
const SHIFTS = [0, 7, 14, 21, 28, -10, -20];
/** The distances along its link, in px, that a paused message tries when it has no room where it is. */
const SLIDES = [0, 16, -16, 32, -32, 48, -48, 72, 96];
/** The offsets along and across its link, in px, that a waiting message tries when it would cover text, nearest first. */
const STEPS_ASIDE = [0, -14, 14, -28, -42, -56]
  .flatMap((ahead) => [0, 14, -14, 28, -28].map((aside) => [ahead, aside] as const))
  .toSorted((a, b) => Math.hypot(...a) - Math.hypot(...b));
/** With more messages than this, they're drawn as dots. */
export const MAX_ENVELOPES = 40;
const MAX_PILLS = 16;
/** When at least this many messages travel the same way on one link, they become a stream. */
export const MIN_STREAM = 6;

export function messageColor(
  palette: Palette,
  { value, tone }: Pick<Mark, "value" | "tone">,
): string {
  return value === undefined ? palette.tone[tone] : inkColor(palette, value).edge;
}

interface PillOptions {
  readonly text: readonly Box[];
  readonly lost: readonly Box[];
  readonly isPaused: boolean;
}

/** Returns how far a message may slide along its link. It stays on the link, and it never passes another message. */
function slidesOf(mark: Mark, marks: readonly Mark[]): number[] {
  const { from, to, traveled, remaining } = mark;
  const limits = marks
    .filter((other) => other.from === from && other.to === to)
    .map((other) => (other.traveled - traveled) / 2);
  const ahead = Math.min(remaining, ...limits.filter((limit) => limit > 0));
  const behind = Math.max(-traveled, ...limits.filter((limit) => limit < 0));
  return SLIDES.filter((slide) => slide >= behind && slide <= ahead);
}

/**
 * Gives a pill to each message that `wants` one and has room for it. A pill covers no `text`, no `lost` message, no
 * other pill, and no other message. While the run is paused, a message slides along its link to find room.
 */
export function placePills(
  pen: Pen,
  marks: readonly Mark[],
  { text: occupied, lost, isPaused }: PillOptions,
  layout: Layout,
  wants: (mark: Mark) => boolean,
): Mark[] {
  const { scale } = layout;
  const ringSize = 26 * scale;
  // Each message's envelope, with the ring around it if it's waiting, until it gets a pill.
  const taken = marks.map((mark) =>
    mark.waits === null
      ? boxAround(mark, 18 * scale, 14 * scale)
      : boxAround(mark, ringSize, ringSize),
  );
  let pills = 0;
  const fits = (box: Box, own: number): boolean =>
    box.x >= 0 &&
    box.y >= 0 &&
    box.x + box.width <= layout.width &&
    box.y + box.height <= layout.height &&
    !occupied.some((other) => boxesOverlap(box, other)) &&
    !lost.some((other) => boxesOverlap(box, other)) &&
    !taken.some((other, i) => i !== own && boxesOverlap(box, other));
  return marks.map((mark, i) => {
    const { dx, dy } = mark;
    const isWanted = wants(mark);
    const slides = isPaused && isWanted && mark.waits === null ? slidesOf(mark, marks) : [0];
    const moved = (ahead: number, aside = 0) => ({
      x: mark.x + dx * ahead - dy * aside,
      y: mark.y + dy * ahead + dx * aside,
    });
    if (pills < MAX_PILLS && isWanted) {
      const width = (Math.min(MAX_TEXT_WIDTH, pen.measure(mark.label)) + 39) * scale;
      const height = HEIGHT * scale;
      // The pill starts just ahead of the message's position and ends just behind it, so it clears both bodies.
      const lead = (0.5 - mark.progress) * Math.min(width / Math.abs(dx), height / Math.abs(dy));
      for (const slide of slides)
        for (const shift of SHIFTS) {
          const pill = boxAround(moved(lead + slide, shift * scale), width, height);
          if (!fits(pill, i)) continue;
          taken[i] = grow(pill, 2);
          pills++;
          return { ...mark, pill };
        }
    }
    if (mark.waits !== null) {
      // A waiting message must stay visible, so it steps aside instead of passing behind text.
      const isClear = (at: Point): boolean =>
        !occupied.some((other) => boxesOverlap(boxAround(at, ringSize, ringSize), other));
      if (isClear(mark)) return mark;
      const places = STEPS_ASIDE.map(([ahead, aside]) => moved(ahead * scale, aside * scale));
      const place =
        places.find((at) => fits(boxAround(at, ringSize, ringSize), i)) ?? places.find(isClear);
      if (place) taken[i] = boxAround(place, ringSize, ringSize);
      return { ...mark, ...place };
    }
    if (!occupied.some((other) => boxesOverlap(grow(taken[i]!, -3), other))) return mark;
    for (const slide of slides) {
      const envelope = boxAround(moved(slide), 18 * scale, 14 * scale);
      if (!fits(envelope, i)) continue;
      taken[i] = envelope;
      return { ...mark, ...moved(slide) };
    }
    // Like its link, a moving message passes behind text.
    return { ...mark, covered: true };
  });
}

export function drawEnvelope(pen: Pen, mark: Mark, scale: number): void {
  if (mark.covered) return;
  const { palette } = pen;
  const color = messageColor(palette, mark);
  const { pill } = mark;
  const at = pill ? { x: pill.x + pill.width / 2, y: pill.y + pill.height / 2 } : mark;
  pen.at(at, scale, () => {
    const half = pill ? pill.width / scale / 2 : 0;
    const x = pill ? 16 - half : 0;
    if (pill) {
      pen.rect({ x: -half, y: -HEIGHT / 2, width: 2 * half, height: HEIGHT }, HEIGHT / 2, {
        fill: palette.surface,
        stroke: color,
      });
      pen.text(mark.label, x + 13, 0, { align: "left", max: MAX_TEXT_WIDTH });
    }
    if (mark.glyph === "cross") return pen.cross(x, 0, 4.5, color, 3);
    pen.rect({ x: x - 8, y: -5.5, width: 16, height: 11 }, 2, { fill: color });
    pen.path(`M${x - 6.5} -3.5 L${x} 1.5 L${x + 6.5} -3.5`, {
      stroke: palette.surface,
      width: 1.3,
    });
  });
}

/** Draws a short streak behind each moving message, unless it would cover text. */
export function drawStreaks(
  pen: Pen,
  marks: readonly Mark[],
  occupied: readonly Box[],
  scale: number,
): void {
  const { ctx } = pen;
  ctx.globalAlpha = 0.28;
  ctx.lineCap = "round";
  for (const mark of marks) {
    if (mark.waits !== null || mark.covered) continue;
    const { pill, dx, dy } = mark;
    const head = pill ? { x: pill.x + pill.width / 2, y: pill.y + pill.height / 2 } : mark;
    const edge = pill ? Math.min(pill.width / Math.abs(dx), pill.height / Math.abs(dy)) / 2 : 0;
    const length = edge + Math.min(20 * scale, mark.traveled);
    const tail = { x: head.x - dx * length, y: head.y - dy * length };
    // This box contains the part of the streak that sticks out from under the message.
    const middle = (edge + length) / 2;
    const visible = boxAround(
      { x: head.x - dx * middle, y: head.y - dy * middle },
      Math.abs(dx) * (length - edge) + 8 * scale,
      Math.abs(dy) * (length - edge) + 8 * scale,
    );
    if (occupied.some((other) => boxesOverlap(visible, other))) continue;
    ctx.beginPath();
    ctx.moveTo(head.x, head.y);
    ctx.lineTo(tail.x, tail.y);
    pen.paint({ stroke: messageColor(pen.palette, mark), width: (pill ? 8 : 6) * scale });
  }
  ctx.globalAlpha = 1;
}

/** Draws a band along each busy link. Its width grows with the number of messages on it. */
export function drawStreams(
  pen: Pen,
  marks: readonly Mark[],
  plan: Plan,
  occupied: readonly Box[],
): void {
  const { ctx } = pen;
  const streams = new Map<LinkPath | undefined, Mark[]>();
  for (const mark of marks) {
    const path = pathBetween(plan, mark.from, mark.to);
    if (!streams.get(path)?.push(mark)) streams.set(path, [mark]);
  }
  ctx.globalAlpha = 0.2;
  ctx.lineCap = "butt";
  for (const [path, own] of streams) {
    if (!path || own.length < MIN_STREAM) continue;
    const width = Math.min(26, 8 + own.length * 0.7) * plan.layout.scale;
    ctx.beginPath();
    traceAround(ctx, path, occupied, width / 2);
    pen.paint({ stroke: messageColor(pen.palette, own[0]!), width });
  }
  ctx.globalAlpha = 1;
}
