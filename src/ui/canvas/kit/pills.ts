/** Draws messages as pills that carry their payload, as plain envelopes where a pill has no room, or as streams. */
import { inkColor, type Palette } from "../colors.ts";
import { boxAround, boxesOverlap, grow, type Box } from "../geometry.ts";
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
/** With more messages than this, they're drawn as dots. */
export const MAX_ENVELOPES = 40;
const MAX_PILLS = 16;
/** When at least this many messages travel the same way on one link, they become a stream. */
export const MIN_STREAM = 6;

export function messageColor(palette: Palette, { value, tone }: Mark): string {
  return value === undefined ? palette.tone[tone] : inkColor(palette, value).edge;
}

/**
 * Gives a pill to each message that `wants` one and has room for it. A pill covers no `text`, no `lost` message, no
 * other pill, and no other message.
 */
export function placePills(
  pen: Pen,
  marks: readonly Mark[],
  { text: occupied, lost }: { text: readonly Box[]; lost: readonly Box[] },
  layout: Layout,
  wants: (mark: Mark) => boolean,
): Mark[] {
  const { scale } = layout;
  const envelopes = marks.map((mark) => boxAround(mark, 18 * scale, 14 * scale));
  const pills: Box[] = [];
  const fits = (box: Box, own: number): boolean =>
    box.x >= 0 &&
    box.y >= 0 &&
    box.x + box.width <= layout.width &&
    box.y + box.height <= layout.height &&
    !occupied.some((other) => boxesOverlap(box, other)) &&
    !lost.some((other) => boxesOverlap(box, other)) &&
    !pills.some((other) => boxesOverlap(box, other)) &&
    !envelopes.some((other, i) => i !== own && boxesOverlap(box, other));
  return marks.map((mark, i) => {
    if (pills.length < MAX_PILLS && wants(mark)) {
      const width = (Math.min(MAX_TEXT_WIDTH, pen.measure(mark.label)) + 39) * scale;
      const height = HEIGHT * scale;
      const { dx, dy } = mark;
      // The pill starts just ahead of the message's position and ends just behind it, so it clears both bodies.
      const lead = (0.5 - mark.progress) * Math.min(width / Math.abs(dx), height / Math.abs(dy));
      for (const shift of SHIFTS) {
        const x = mark.x + dx * lead - dy * shift * scale;
        const y = mark.y + dy * lead + dx * shift * scale;
        const pill = boxAround({ x, y }, width, height);
        if (!fits(pill, i)) continue;
        pills.push(grow(pill, 2));
        return { ...mark, pill };
      }
    }
    const body = grow(envelopes[i]!, -3);
    // Like its link, a moving message passes behind text.
    return mark.waits === null && occupied.some((other) => boxesOverlap(body, other))
      ? { ...mark, covered: true }
      : mark;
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
    const end = boxAround(tail, 10 * scale, 10 * scale);
    if (occupied.some((other) => boxesOverlap(end, other))) continue;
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
    ctx.beginPath();
    traceAround(ctx, path, occupied);
    pen.paint({
      stroke: messageColor(pen.palette, own[0]!),
      width: Math.min(26, 8 + own.length * 0.7) * plan.layout.scale,
    });
  }
  ctx.globalAlpha = 1;
}
