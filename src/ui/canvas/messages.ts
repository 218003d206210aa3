/** Positions in-flight messages and draws them in batches. */
import type { PacketFrame } from "../../worker/messages/frame.ts";
import { circle, drawLabel, type DrawContext } from "./draw-context.ts";
import type { Glyph, Palette, Tone } from "./colors.ts";
import { boxesOverlap, distance, type Box, type Point } from "./geometry.ts";
import { MIN_FONT_SIZE, Pen } from "./kit/pen.ts";
import { drawEnvelope, drawStreaks, MAX_ENVELOPES, messageColor, MIN_STREAM } from "./kit/pills.ts";
import { headingOn, pointOn, type LinkPath, type LinkPaths } from "./link-paths.ts";
import type { Layout } from "./layout.ts";
import { isStalled, positionsAtSenders } from "./stalled.ts";

/** A message's position and appearance on the canvas. */
export interface Mark extends Point {
  readonly id: number;
  readonly from: string;
  readonly to: string;
  readonly glyph: Glyph;
  readonly tone: Tone;
  readonly label: string;
  readonly value?: string | undefined;
  /** How far along its link the message is, from 0 to 1. */
  readonly progress: number;
  /** How long the message takes to cross its link, in simulated µs. */
  readonly duration: number;
  /** The box of the pill that shows the message's label, if there is room for one. */
  readonly pill?: Box;
  /** Set while the message passes behind text. */
  readonly covered?: true;
  /** The direction of travel, as a unit vector. */
  readonly dx: number;
  readonly dy: number;
  /** The distance traveled so far, in pixels. The trail drawn behind the message can't be longer than this. */
  readonly traveled: number;
  /** The distance that is left to the receiver, in pixels. */
  readonly remaining: number;
  readonly waits: PacketFrame["waits"];
  /**
   * Set if the message is one of many traveling the same way on its link. Such messages are small and have no label.
   */
  readonly inFlood?: true;
}

/** With more messages than this on the canvas, they're all drawn as small symbols. */
export const MANY_MESSAGES = 150;

/**
 * Returns how far along its link a message is, from 0 to 1. If `steps` is set, the message crosses the link in that
 * many jumps instead of moving smoothly.
 */
export function progressAt(packet: PacketFrame, time: number, steps: number | null): number {
  if (isStalled(packet)) return 0;
  const span = packet.arrives - packet.since;
  const fraction = span <= 0 ? 1 : Math.max(0, Math.min(1, (time - packet.since) / span));
  const progress = packet.waits === null ? packet.progress + (1 - packet.progress) * fraction : 1;
  return steps === null || progress >= 1 ? progress : Math.floor(progress * steps) / steps;
}

/**
 * Returns the position and heading of a message on a link. Messages keep `lane` pixels to the right, like cars on a
 * road, so that the two directions don't overlap.
 */
export function alongLink(
  path: LinkPath,
  from: string,
  progress: number,
  lane: number,
): { readonly at: Point; readonly heading: Point } {
  const there = path.pair.a === from;
  const t = there ? progress : 1 - progress;
  const p = pointOn(path, t);
  const h = headingOn(path, t);
  const heading = there ? h : { x: -h.x, y: -h.y };
  return { at: { x: p.x - heading.y * lane, y: p.y + heading.x * lane }, heading };
}

/** Returns how far to the right of its link a message travels, in px, between bodies of radius `r`. */
export function messageOffset(r: number): number {
  return Math.max(2, r * 0.1);
}

export function glyphSize(r: number, count: number): number {
  // Messages between very small nodes are just dots.
  if (r < 9) return DOT_SIZE;
  const size = Math.max(4.5, Math.min(Math.max(15, r * 0.14), r * 0.19));
  return count > 400 ? Math.max(3, size * 0.6) : size;
}

/** The size of a message in a large cluster or on a very busy link, in pixels. */
const DOT_SIZE = 3.4;

/** Caches the link path that each message travels along, for as long as the layout stays the same. */
const pathCache = new WeakMap<
  PacketFrame,
  { readonly among: unknown; readonly path: LinkPath | undefined }
>();

function pathOf(packet: PacketFrame, paths: LinkPaths): LinkPath | undefined {
  const known = pathCache.get(packet);
  if (known?.among === paths) return known.path;
  const path = paths.get(`${packet.from}-${packet.to}`) ?? paths.get(`${packet.to}-${packet.from}`);
  pathCache.set(packet, { among: paths, path });
  return path;
}

/** The space that each message in a queue takes, including the ring around it, as a multiple of the message's size. */
const QUEUE_SPACING = 3.7;
/** With more waiting messages than this, the check for overlapping queues is skipped. */
const MANY_WAITING = 80;

/** Returns the messages that are waiting at their receivers, in order of arrival. */
function inQueue(packets: readonly PacketFrame[]): PacketFrame[] {
  return packets
    .filter((packet) => packet.waits !== null && !isStalled(packet))
    .sort((a, b) => a.since - b.since || a.id - b.id);
}

/**
 * Positions the messages that are waiting at their receivers. The first to arrive is nearest to the receiver, and the
 * rest line up behind it, in extra rows beside the link if needed. Queues on different links avoid overlapping.
 */
function queuePositions(
  packets: readonly PacketFrame[],
  paths: LinkPaths,
  lane: number,
  r: number,
  size: number,
): Map<PacketFrame, { readonly progress: number; readonly lane: number }> {
  const waiting = inQueue(packets);
  const points = new Map<PacketFrame, { readonly progress: number; readonly lane: number }>();
  const next = new Map<string, number>();
  const taken: Point[] = [];
  const room = size * QUEUE_SPACING;
  const step = waiting.length > MANY_WAITING ? room : size * 0.6;
  for (const packet of waiting) {
    const path = pathOf(packet, paths);
    if (!path) continue;
    const direction = `${packet.from}>${packet.to}`;
    const { heading } = alongLink(path, packet.from, 1, lane);
    // If the link approaches the receiver from below, start the queue farther away so that it doesn't cover the
    // receiver's data and caption.
    const first = size * 2 + (heading.y < -0.4 ? (r * 1.1) / -heading.y : 0);
    const inRow = Math.max(1, Math.floor((path.length * 0.9 - first) / step) + 1);
    for (let at = next.get(direction) ?? 0; ; at++) {
      const along = first + (at % inRow) * step;
      const point = {
        progress: Math.max(0.05, 1 - along / path.length),
        lane: lane + Math.floor(at / inRow) * room,
      };
      const p = alongLink(path, packet.from, point.progress, point.lane).at;
      const free =
        waiting.length > MANY_WAITING ||
        taken.every((other) => Math.hypot(p.x - other.x, p.y - other.y) >= room - 1);
      if (!free) continue;
      taken.push(p);
      points.set(packet, point);
      next.set(direction, at + 1);
      break;
    }
  }
  return points;
}

/**
 * Returns where to draw every message at `time`, in simulated µs. Waiting messages line up at their receiver, or at
 * their sender if the link is stalled.
 */
export function positionMessages(
  packets: Iterable<PacketFrame>,
  paths: LinkPaths,
  time: number,
  r: number,
  size: number,
  steps: number | null,
): Mark[] {
  const marks: Mark[] = [];
  const all = [...packets];
  const usual = messageOffset(r);
  const queues = queuePositions(all, paths, usual, r, size);
  const kept = positionsAtSenders(all, (packet) => pathOf(packet, paths)?.length ?? 0, size);
  for (const packet of all) {
    const path = pathOf(packet, paths);
    if (!path || (isStalled(packet) && !kept.has(packet))) continue;
    const { progress, lane } = queues.get(packet) ?? {
      progress: kept.get(packet) ?? progressAt(packet, time, steps),
      lane: usual,
    };
    const { at, heading } = alongLink(path, packet.from, progress, lane);
    marks.push({
      id: packet.id,
      from: packet.from,
      to: packet.to,
      glyph: packet.view.glyph,
      tone: packet.view.tone,
      label: packet.view.label,
      value: packet.view.value,
      progress,
      duration: packet.arrives - packet.sent,
      x: at.x,
      y: at.y,
      dx: heading.x,
      dy: heading.y,
      traveled: progress * path.length,
      remaining: (1 - progress) * path.length,
      waits: packet.waits,
    });
  }
  return size > DOT_SIZE && marks.length <= MANY_MESSAGES ? withFloods(marks) : marks;
}

const laneOf = ({ from, to }: Mark): string => `${from}>${to}`;

/** Returns a label for each stream that counts its messages, whose dots can hide one another. */
export function streamTags(marks: readonly Mark[]): Tag[] {
  const streams = new Map<string, Mark[]>();
  for (const mark of marks)
    if (mark.inFlood) streams.set(laneOf(mark), [...(streams.get(laneOf(mark)) ?? []), mark]);
  return [...streams.values()].map((stream) => {
    const { x, y, label } = stream[stream.length >> 1]!;
    const shorter = `${stream.length} messages`;
    return stream.every((mark) => mark.label === label)
      ? { x, y, text: `${stream.length} × ${label}`, shorter, required: false }
      : { x, y, text: shorter, required: false };
  });
}

function withFloods(marks: readonly Mark[]): Mark[] {
  const counts = new Map<string, number>();
  for (const mark of marks)
    if (mark.waits === null) counts.set(laneOf(mark), (counts.get(laneOf(mark)) ?? 0) + 1);
  return marks.map((mark) =>
    mark.waits === null && counts.get(laneOf(mark))! >= MIN_STREAM
      ? { ...mark, inFlood: true }
      : mark,
  );
}

/** Returns whether there are few enough messages, between large enough nodes, to draw them as envelopes. */
export function usesEnvelopes(marks: readonly Mark[], { dots }: Layout): boolean {
  return (
    !dots &&
    marks.length <= MANY_MESSAGES &&
    marks.filter(({ inFlood }) => !inFlood).length <= MAX_ENVELOPES
  );
}

/** Draws messages as envelopes and pills, except for those in a stream. */
export function drawFewMessages(
  pen: Pen,
  marks: readonly Mark[],
  occupied: readonly Box[],
  size: number,
  scale: number,
): void {
  const single = marks.filter(({ inFlood }) => !inFlood);
  drawStreaks(pen, single, occupied, scale);
  drawMessages(
    pen.ctx,
    pen.palette,
    marks.filter(({ inFlood }) => inFlood),
    size,
  );
  // Each envelope restores the context's state, so a font that is set beforehand is parsed only once.
  if (single.some(({ pill }) => pill)) pen.setFont();
  for (const mark of single) drawEnvelope(pen, mark, scale);
  drawWaits(pen.ctx, pen.palette, single, size);
}

/** Draws messages as small symbols. Those with the same shape and color are batched into one canvas call. */
export function drawMessages(
  ctx: DrawContext,
  palette: Palette,
  marks: readonly Mark[],
  size: number,
): void {
  const batches = new Map<string, Mark[]>();
  for (const mark of marks) {
    if (mark.covered) continue;
    const key = `${mark.glyph} ${mark.value ?? mark.tone} ${mark.inFlood}`;
    const batch = batches.get(key);
    if (batch) batch.push(mark);
    else batches.set(key, [mark]);
  }
  for (const batch of batches.values()) {
    const first = batch[0];
    if (!first) continue;
    const drawn = first.inFlood ? DOT_SIZE : size;
    ctx.beginPath();
    for (const mark of batch) glyph(ctx, mark, drawn);
    paint(ctx, palette, first, drawn);
  }
  drawWaits(ctx, palette, marks, size);
}

function paint(ctx: DrawContext, palette: Palette, mark: Mark, size: number): void {
  const color = messageColor(palette, mark);
  if (mark.glyph === "ring" || mark.glyph === "cross") {
    ctx.strokeStyle = color;
    ctx.lineWidth = Math.max(1.4, size * 0.42);
    ctx.stroke();
  } else {
    ctx.fillStyle = color;
    ctx.fill();
  }
}

/** The corners of an octagon that stands in for a small circle. */
const OCTAGON = Array.from(
  { length: 8 },
  (_, i) =>
    [0.95 * Math.cos(0.39 + (i * Math.PI) / 4), 0.95 * Math.sin(0.39 + (i * Math.PI) / 4)] as const,
);

/**
 * Adds a message's glyph to the current path, rotated to its direction of travel. Filled shapes are left open,
 * because `fill` doesn't need them closed and `closePath` gets slower as the path grows.
 */
export function glyph(
  ctx: DrawContext,
  mark: Pick<Mark, "glyph" | "x" | "y" | "dx" | "dy">,
  size: number,
): void {
  const { x, y, dx, dy } = mark;
  const corner = (ahead: number, aside: number, start: boolean): void => {
    const px = x + dx * ahead * size - dy * aside * size;
    const py = y + dy * ahead * size + dx * aside * size;
    if (start) ctx.moveTo(px, py);
    else ctx.lineTo(px, py);
  };
  switch (mark.glyph) {
    case "triangle":
      corner(1.15, 0, true);
      corner(-0.75, 0.95, false);
      corner(-0.75, -0.95, false);
      break;
    case "square":
      corner(0.82, 0.82, true);
      corner(-0.82, 0.82, false);
      corner(-0.82, -0.82, false);
      corner(0.82, -0.82, false);
      break;
    case "diamond":
      corner(1.2, 0, true);
      corner(0, 0.95, false);
      corner(-1.2, 0, false);
      corner(0, -0.95, false);
      break;
    case "bar":
      corner(0.4, 1.2, true);
      corner(-0.4, 1.2, false);
      corner(-0.4, -1.2, false);
      corner(0.4, -1.2, false);
      break;
    case "cross":
      corner(0.85, 0.85, true);
      corner(-0.85, -0.85, false);
      corner(0.85, -0.85, true);
      corner(-0.85, 0.85, false);
      break;
    case "star":
      for (let i = 0; i < 10; i++) {
        const angle = (i / 10) * 2 * Math.PI;
        const r = i % 2 === 0 ? 1.25 : 0.55;
        corner(Math.cos(angle) * r, Math.sin(angle) * r, i === 0);
      }
      break;
    case "ring":
      circle(ctx, x, y, size * 0.78);
      break;
    case "circle":
      // At small sizes, an octagon looks like a circle and takes a third of the time to draw.
      if (size < 4)
        for (const [ahead, aside] of OCTAGON) corner(ahead, aside, ahead === OCTAGON[0]![0]);
      else circle(ctx, x, y, size * 0.92);
      break;
  }
}

/** Draws rings around waiting messages: solid if they wait for the user, and dashed if they wait for a paused node. */
function drawWaits(ctx: DrawContext, palette: Palette, marks: readonly Mark[], size: number): void {
  for (const waits of ["user", "node"] as const) {
    ctx.beginPath();
    let some = false;
    for (const mark of marks) {
      if (mark.waits !== waits) continue;
      some = true;
      if (mark.pill)
        ctx.roundRect(
          mark.pill.x - 3,
          mark.pill.y - 3,
          mark.pill.width + 6,
          mark.pill.height + 6,
          mark.pill.height / 2 + 3,
        );
      else circle(ctx, mark.x, mark.y, size * 1.85);
    }
    if (!some) continue;
    ctx.strokeStyle = waits === "user" ? palette.act : palette.unknown;
    ctx.lineWidth = 1.5;
    if (waits === "node") ctx.setLineDash([2.5, 2.5]);
    ctx.stroke();
    ctx.setLineDash([]);
  }
}

/** A dropped message that is fading out. `faded` goes from 0 to 1. */
export interface Ghost {
  readonly mark: Mark;
  readonly faded: number;
  /** True if the message is fading out. False if it's being kept visible while the simulation is paused. */
  readonly fading: boolean;
  /** Why the message was dropped, or null if its label already says why. */
  readonly reason: string | null;
}

/**
 * The number of opacity levels for fading messages. Each level is drawn as a batch, so a few levels keep drawing fast
 * even with a thousand dropped messages.
 */
const FADE_STEPS = 6;

export function fadeStep(ghost: Ghost): number {
  return Math.min(FADE_STEPS - 1, Math.floor(ghost.faded * FADE_STEPS));
}

/** Returns where the cross goes that marks a message as lost, which is just ahead of the message. */
export function crossOf({ x, y, dx, dy }: Mark, size: number): Point {
  return { x: x + dx * size * 2.5, y: y + dy * size * 2.5 };
}

/** Draws each dropped message with a cross at the point where it was lost. */
export function drawGhosts(
  ctx: DrawContext,
  palette: Palette,
  ghosts: readonly Ghost[],
  size: number,
  layout: Layout,
): void {
  const half = Math.max(4, size * 0.85);
  for (let step = 0; step < FADE_STEPS; step++) {
    const same = ghosts.filter((ghost) => fadeStep(ghost) === step);
    if (same.length === 0) continue;
    const alpha = 1 - step / FADE_STEPS;
    ctx.globalAlpha = alpha;
    if (ghosts.length <= MANY_MESSAGES) {
      const marks = same.map(({ mark }) => mark);
      if (layout.dots) drawMessages(ctx, palette, marks, size);
      else for (const mark of marks) drawEnvelope(new Pen(ctx, palette), mark, layout.scale);
    }
    ctx.globalAlpha = alpha;
    ctx.beginPath();
    for (const { mark } of same) {
      if (mark.covered) continue;
      const { x, y } = crossOf(mark, size);
      ctx.moveTo(x - half, y - half);
      ctx.lineTo(x + half, y + half);
      ctx.moveTo(x + half, y - half);
      ctx.lineTo(x - half, y + half);
    }
    ctx.strokeStyle = palette.broken;
    ctx.lineWidth = Math.max(1.8, size * 0.32);
    ctx.lineCap = "round";
    ctx.stroke();
    ctx.lineCap = "butt";
  }
  ctx.globalAlpha = 1;
}

/** A text label next to a point on the canvas. */
export interface Tag extends Point {
  readonly text: string;
  /**
   * Set if the label describes a whole queue of messages. It's placed directly above or below the queue's center, if
   * there is room.
   */
  readonly centered?: true;
  /** The direction of the arrow that the label names, as a unit vector. The label then stays on the arrow's right. */
  readonly along?: Point;
  /** Whether the label may go on its arrow if there is no room beside it. */
  readonly mayCover?: boolean;
  /** The label's position in a sequence of messages, such as `2nd`. */
  readonly ordinal?: string;
  /** The color of the label's border, which ties it to an arrow. */
  readonly color?: string;
  /** Set if the label names a message that was lost. */
  readonly lost?: true;
  /** A fallback for when `text` doesn't fit. */
  readonly shorter?: string;
  /** Whether to show the label even if it covers something, because its target is hovered or selected. */
  readonly required: boolean;
}

/** Returns the offsets at which a label's top left corner puts it just to the right of an arrow, best first. */
function besideArrow({ x, y }: Point, width: number, height: number): [number, number][] {
  const away = (Math.abs(y) * width + Math.abs(x) * height) / 2 + 5;
  return [0, 1, -1, 2, -2].map((shift) => [
    x * shift * height - y * away - width / 2,
    y * shift * height + x * away - height / 2,
  ]);
}

/** One label serves for identical messages that are within this many body radii of each other. */
const SHARED_TAG_RANGE = 2.5;

/** The number of label positions that touch the labeled point. A lost message's label uses only these. */
const NEAR_POINTS = 6;

/** Draws labels next to messages. They're numbered only if every number fits, because a gap would be confusing. */
export function drawTags(
  ctx: DrawContext,
  palette: Palette,
  tags: readonly Tag[],
  taken: readonly Box[],
  bounds: Layout,
  size: number,
): void {
  const fontSize = Math.max(MIN_FONT_SIZE, bounds.r * 0.32);
  const font = `600 ${fontSize}px ${palette.text}`;
  ctx.font = font;
  const place = (all: readonly Tag[]) => placeTags(ctx, fontSize, all, [...taken], bounds, size);
  const numbered = tags.map((tag) =>
    tag.ordinal === undefined ? tag : { ...tag, text: `${tag.ordinal}: ${tag.text}` },
  );
  const placed = place(numbered);
  const shown = [...placed.keys()].map(({ ordinal }) => ordinal);
  const hasGap = tags.some(({ ordinal }) => ordinal && !shown.includes(ordinal));
  for (const [tag, box] of hasGap ? place(tags) : placed)
    drawLabel(ctx, palette, box, tag.text, {
      font,
      ink: tag.lost ? palette.broken : palette.ink,
      edge: tag.required
        ? palette.act
        : tag.lost
          ? palette.broken
          : (tag.color ?? palette.hairline),
      round: Math.min(6, fontSize * 0.4),
    });
}

/** Finds a box for each label. A label that would overlap or repeat another is skipped, unless it's required. */
function placeTags(
  ctx: DrawContext,
  fontSize: number,
  tags: readonly Tag[],
  taken: Box[],
  bounds: Layout,
  size: number,
): Map<Tag, Box> {
  const ordered = [...tags].sort((a, b) => Number(b.required) - Number(a.required));
  const placed = new Map<Tag, Box>();
  for (const tag of ordered) {
    const repeats = (other: Tag): boolean =>
      // One label explains all the crosses of a broadcast, and any label explains a cross that has no room for its own.
      tag.lost
        ? other.text.startsWith(tag.text)
        : other.text === tag.text && distance(other, tag) < SHARED_TAG_RANGE * bounds.r;
    if (!tag.required && [...placed.keys()].some(repeats)) continue;
    const width = Math.ceil(ctx.measureText(tag.text).width + fontSize);
    const height = Math.ceil(fontSize * 1.75);
    const away = size * 1.6;
    const points = [
      [away, -height - away * 0.2],
      [away, away * 0.2],
      [-width - away, -height - away * 0.2],
      [-width - away, away * 0.2],
      [-width / 2, -height - away],
      [-width / 2, away],
      [away * 1.6, -height * 1.6 - away],
      [away * 1.6, away + height * 0.6],
      [-width - away * 1.6, -height * 1.6 - away],
      [-width - away * 1.6, away + height * 0.6],
    ] as const;
    const centered = [
      [-width / 2, -height - away * 1.6],
      [-width / 2, away * 1.6],
    ] as const;
    const boxes = (
      tag.along
        ? [
            ...besideArrow(tag.along, width, height),
            ...(tag.mayCover ? [[-width / 2, -height / 2] as const] : []),
          ]
        : [...(tag.centered ? centered : []), ...(tag.lost ? points.slice(0, NEAR_POINTS) : points)]
    ).map(([dx, dy]) => ({
      x: Math.round(tag.x + dx),
      y: Math.round(tag.y + dy),
      width,
      height,
    }));
    const inside = boxes.filter(
      (box) =>
        box.x >= 2 &&
        box.y >= Math.max(2, bounds.insets.top - 8) &&
        box.x + width <= bounds.width - 2 &&
        box.y + height <= bounds.height - 2,
    );
    const box =
      inside.find((one) => taken.every((other) => !boxesOverlap(one, other))) ??
      (tag.required ? (inside[0] ?? boxes[0]) : undefined);
    if (!box) {
      const { shorter, ...rest } = tag;
      if (shorter !== undefined) ordered.push({ ...rest, text: shorter });
      continue;
    }
    taken.push(box);
    placed.set(tag, box);
  }
  return placed;
}
