/**
 * Draws each message as a slanted line from its send event to its delivery or drop. Lines that are too close to tell
 * apart are merged into filled shapes (ribbons), which keeps drawing fast even for a long run.
 */
import { circle, type DrawContext } from "../draw-context.ts";
import { CONCURRENT, FUTURE, ITSELF, PAST } from "../../../worker/messages/happened-before.ts";
import type { Glyph, Tone } from "../colors.ts";
import { glyph } from "../messages.ts";
import type { Line } from "./trace-index.ts";
import { timeToX } from "./layout.ts";
import { named, type Side, type View } from "./view.ts";

/** With more message lines than this in view, neighboring lines are merged into filled shapes (ribbons). */
const MAX_LINES = 900;
/** With more message lines than this in view, the symbols that show each message's type aren't drawn. */
const MAX_GLYPHS = 450;
/** Message lines get labels only if at most this many are in view. */
const MAX_LABELS = 36;
/** Message lines whose endpoints are closer than this, in pixels, are merged into one filled shape. */
const NEAR = 2;

export interface Ends {
  readonly x0: number;
  readonly y0: number;
  readonly x1: number;
  readonly y1: number;
}

/**
 * Returns the endpoints of a message's line, in pixels. The line of a message that is still in flight ends at the
 * playhead.
 */
export function endsOf(line: Line, { layout, range, scene }: View): Ends {
  const from = layout.tracks[line.from]!;
  const to = layout.tracks[line.to]!;
  const now = Math.max(scene.time, scene.end);
  // If this message was duplicated in flight, its line starts at the original's position at that moment.
  const began = line.of ? progressAt(line.of, line.sent, now) : 0;
  const end = line.end ?? now;
  // A message that is waiting for the user to deliver it is drawn just beside its receiver's timeline.
  const beside = Math.sign(from - to) * (layout.band / 2 + 3);
  const left = departureOf(line);
  if (left === null) {
    const [x, y] = [timeToX(layout, range, end), from - beside];
    return { x0: x, y0: y, x1: x, y1: y };
  }
  const y1 = line.held === null ? from + (to - from) * progressAt(line, end, now) : to + beside;
  return {
    x0: timeToX(layout, range, left),
    y0: line.stalls.length > 0 ? from - beside : from + (to - from) * began,
    x1: timeToX(layout, range, line.held ?? end),
    y1,
  };
}

/**
 * Returns when a message was last sent or retransmitted, or null while it's waiting at its sender on a stalled link.
 */
function departureOf({ stalls, sent }: Line): number | null {
  return stalls.length % 2 === 1 ? null : (stalls.at(-1)?.time ?? sent);
}

/** Returns the x-coordinate at which a message's line ends, including any time that it spent waiting. */
function endX(line: Line, { layout, range, scene }: View): number {
  return timeToX(layout, range, line.end ?? Math.max(scene.time, scene.end));
}

/** Returns how far a message had traveled at a given time, from 0 to 1. */
function progressAt(line: Line, time: number, now: number): number {
  const left = departureOf(line);
  if (left === null || time < left) return 0;
  if (line.end !== null) {
    if (time >= line.end || line.end === left) return line.progress;
    return (line.progress * (time - left)) / (line.end - left);
  }
  const arrives = line.arrives ?? now;
  return arrives <= left ? 1 : Math.min(1, (time - left) / (arrives - left));
}

/** Returns whether a message is in the selected event's causal past, its causal future, or neither. */
export function sideOf(line: Line, { cone }: View): Side {
  if (!cone) return "none";
  const { sides } = cone;
  const end = line.endRowIndex < 0 ? CONCURRENT : sides[line.endRowIndex]!;
  if (end === PAST || end === ITSELF) return "past";
  const start = sides[line.rowIndex]!;
  return start === FUTURE || start === ITSELF ? "future" : "aside";
}

/** A visible message line and its endpoints on the screen. */
export interface Drawn extends Ends {
  readonly line: Line;
  readonly side: Side;
}

/** Returns every message line in the visible time range. */
export function visibleLines(view: View): Drawn[] {
  const { traceIndex, range, layout } = view;
  const all: Drawn[] = [];
  for (const line of traceIndex.between(range.from, range.from + range.span)) {
    const { x0, y0, x1, y1 } = endsOf(line, view);
    if (x1 < layout.left && x0 < layout.left && line.held === null) continue;
    // Allocate just one plain object per line, because this can run for every message of a long run, 60 times per second.
    all.push({ line, side: sideOf(line, view), x0, y0, x1, y1 });
  }
  return all;
}

/** Returns whether there are so many message lines that neighboring ones should be merged into filled shapes. */
export function needsRibbons(all: readonly Drawn[]): boolean {
  return all.length > MAX_LINES;
}

export function drawLines(ctx: DrawContext, view: View, all: readonly Drawn[]): void {
  const { layout, cone } = view;
  const lost = all.filter(({ line }) => line.lost);
  const held = all.filter(({ line }) => line.held !== null);
  for (const side of cone ? (["aside", "future", "past"] as const) : (["none"] as const)) {
    const same = cone ? all.filter((drawn) => drawn.side === side) : all;
    if (same.length === 0) continue;
    ctx.globalAlpha = side === "aside" ? 0.2 : 1;
    if (needsRibbons(all)) drawRibbons(ctx, view, same);
    else strokeLines(ctx, view, same, side);
    if (all.length <= MAX_GLYPHS)
      drawGlyphs(ctx, view, same, all.length > MAX_GLYPHS / 3 ? 2.8 : 3.8);
  }
  drawHeld(ctx, view, held);
  drawStalled(ctx, view, all);
  drawCrosses(ctx, view, lost);
  ctx.globalAlpha = 1;
  if (all.length <= MAX_LABELS && layout.pitch >= 26) labelLines(ctx, view, all);
}

function byTone(drawn: readonly Drawn[]): Map<Tone, Drawn[]> {
  const tones = new Map<Tone, Drawn[]>();
  for (const entry of drawn) {
    const same = tones.get(entry.line.tone);
    if (same) same.push(entry);
    else tones.set(entry.line.tone, [entry]);
  }
  return tones;
}

function strokeLines(
  ctx: DrawContext,
  { palette }: View,
  drawn: readonly Drawn[],
  side: Side,
): void {
  ctx.lineWidth = side === "past" ? 2 : side === "future" ? 1.8 : 1.4;
  if (side === "future" && drawn.length <= MAX_GLYPHS) ctx.setLineDash([6, 3]);
  for (const [tone, same] of byTone(drawn)) {
    ctx.beginPath();
    for (const { x0, y0, x1, y1 } of same) {
      ctx.moveTo(x0, y0);
      ctx.lineTo(x1, y1);
    }
    ctx.strokeStyle = palette.tone[tone];
    ctx.stroke();
  }
  ctx.setLineDash([]);
}

interface Ribbon {
  from: number;
  to: number;
  end0: number;
  end1: number;
  readonly y0: number;
  readonly y1: number;
}

/**
 * Merges adjacent message lines with the same sender and receiver into polygons. All the polygons wind in the same
 * direction, so that overlapping areas don't become holes.
 */
function drawRibbons(ctx: DrawContext, { palette, layout }: View, drawn: readonly Drawn[]): void {
  ctx.globalAlpha *= 0.4;
  for (const [tone, same] of byTone(drawn)) {
    ctx.beginPath();
    const open = new Map<number, Ribbon>();
    for (const { line, x0, y0, x1, y1 } of same) {
      const routeKey = line.lost ? -1 - line.rowIndex : line.from * layout.tracks.length + line.to;
      const ribbon = open.get(routeKey);
      if (
        ribbon &&
        x0 - ribbon.to <= NEAR &&
        x1 >= ribbon.end0 - NEAR &&
        x1 - ribbon.end1 <= NEAR
      ) {
        ribbon.to = Math.max(ribbon.to, x0);
        ribbon.end1 = Math.max(ribbon.end1, x1);
        ribbon.end0 = Math.min(ribbon.end0, x1);
        continue;
      }
      if (ribbon) area(ctx, ribbon);
      open.set(routeKey, { from: x0, to: x0, end0: x1, end1: x1, y0, y1 });
    }
    for (const ribbon of open.values()) area(ctx, ribbon);
    ctx.fillStyle = palette.tone[tone];
    ctx.fill();
  }
}

function area(ctx: DrawContext, { from, to, end0, end1, y0, y1 }: Ribbon): void {
  const half = 0.6;
  const down = y1 >= y0;
  ctx.moveTo(from - half, y0);
  if (down) {
    ctx.lineTo(to + half, y0);
    ctx.lineTo(end1 + half, y1);
    ctx.lineTo(end0 - half, y1);
  } else {
    ctx.lineTo(end0 - half, y1);
    ctx.lineTo(end1 + half, y1);
    ctx.lineTo(to + half, y0);
  }
}

function drawGlyphs(ctx: DrawContext, view: View, drawn: readonly Drawn[], size: number): void {
  const { palette, layout } = view;
  const kinds = new Map<string, Drawn[]>();
  for (const entry of drawn) {
    if (entry.line.end === null || entry.line.lost) continue;
    const key = `${entry.line.glyph} ${entry.line.tone}`;
    const same = kinds.get(key);
    if (same) same.push(entry);
    else kinds.set(key, [entry]);
  }
  for (const [key, same] of kinds) {
    const [kind, tone] = key.split(" ") as [Glyph, Tone];
    ctx.beginPath();
    for (const { line, x0, y0, x1, y1 } of same) {
      const long = Math.hypot(x1 - x0, y1 - y0) || 1;
      const [dx, dy] = [(x1 - x0) / long, (y1 - y0) / long];
      glyph(
        ctx,
        {
          glyph: kind,
          x: line.held === null ? x1 : endX(line, view),
          y: line.held === null ? y1 : layout.tracks[line.to]!,
          dx,
          dy,
        },
        size,
      );
    }
    if (kind === "ring" || kind === "cross") {
      ctx.strokeStyle = palette.tone[tone];
      ctx.lineWidth = Math.max(1.3, size * 0.42);
      ctx.stroke();
    } else {
      ctx.fillStyle = palette.tone[tone];
      ctx.fill();
    }
  }
}

/**
 * Draws each message that waits for manual delivery as a dashed line beside its receiver's timeline. A ring marks when
 * the wait began.
 */
function drawHeld(ctx: DrawContext, view: View, held: readonly Drawn[]): void {
  const { palette } = view;
  ctx.strokeStyle = palette.act;
  for (const { line, x1, y1: beside, side } of held) {
    ctx.globalAlpha = side === "aside" ? 0.25 : 1;
    const until = endX(line, view);
    ctx.lineWidth = 1.4;
    ctx.setLineDash([2, 2.5]);
    ctx.beginPath();
    ctx.moveTo(x1, beside);
    ctx.lineTo(until, beside);
    ctx.stroke();
    ctx.setLineDash([]);
    ctx.beginPath();
    ctx.moveTo(x1 + 4.5, beside);
    ctx.arc(x1, beside, 4.5, 0, 2 * Math.PI);
    ctx.stroke();
  }
}

/**
 * Draws the time that each message spent waiting on a stalled link, as a line beside its sender's timeline. A dot marks
 * the send event.
 */
function drawStalled(ctx: DrawContext, view: View, all: readonly Drawn[]): void {
  const { palette, layout, range } = view;
  const stalled = all.filter(({ line }) => line.stalls.length > 0);
  if (stalled.length === 0) return;
  ctx.globalAlpha = 1;
  ctx.beginPath();
  for (const { line, x0, y0 } of stalled) {
    ctx.moveTo(timeToX(layout, range, line.sent), y0);
    ctx.lineTo(x0, y0);
  }
  ctx.strokeStyle = palette.unknown;
  ctx.lineWidth = 1.4;
  ctx.stroke();
  if (stalled.length > MAX_GLYPHS) return;
  for (const [tone, same] of byTone(stalled)) {
    ctx.beginPath();
    for (const { line, y0 } of same) circle(ctx, timeToX(layout, range, line.sent), y0, 2.2);
    ctx.fillStyle = palette.tone[tone];
    ctx.fill();
  }
}

/** Draws a cross where each message was dropped. If there are many, overlapping crosses are drawn once. */
function drawCrosses(ctx: DrawContext, view: View, lost: readonly Drawn[]): void {
  const { palette } = view;
  const taken = new Set<number>();
  for (const aside of [true, false]) {
    ctx.beginPath();
    for (const { line, x1: arrived, y1, side } of lost) {
      const x1 = line.held === null ? arrived : endX(line, view);
      if ((side === "aside") !== aside) continue;
      if (lost.length > MAX_GLYPHS) {
        const cell = Math.round(x1 / 3) * 4096 + Math.round(y1 / 3);
        if (taken.has(cell)) continue;
        taken.add(cell);
      }
      const r = line.held === null ? 3.8 : 3.2;
      ctx.moveTo(x1 - r, y1 - r);
      ctx.lineTo(x1 + r, y1 + r);
      ctx.moveTo(x1 + r, y1 - r);
      ctx.lineTo(x1 - r, y1 + r);
    }
    ctx.globalAlpha = aside ? 0.3 : 1;
    ctx.strokeStyle = palette.broken;
    ctx.lineWidth = 1.8;
    ctx.stroke();
  }
}

/** Labels messages where they arrive, skipping any label that would overlap the previous one. */
function labelLines(
  ctx: DrawContext,
  { layout, palette, scene }: View,
  drawn: readonly Drawn[],
): void {
  // Don't label the messages of an imported trace, because its operations already have labels with the same text.
  if (scene.manifest.recording?.model === "none") return;
  ctx.font = `400 10.5px ${palette.mono}`;
  ctx.textAlign = "left";
  ctx.textBaseline = "middle";
  ctx.lineJoin = "round";
  const arrivals = drawn
    .filter(({ line, side }) => line.end !== null && side !== "aside")
    .sort((a, b) => a.x1 - b.x1);
  const taken = new Map<number, number>();
  for (const arrival of arrivals) {
    const { line, x1, y1 } = arrival;
    const below = y1 + (line.lost ? 9 : layout.band / 2 + 8);
    const x = x1 + 3;
    if (x < layout.left || x < (taken.get(line.to) ?? -Infinity)) continue;
    const label = named(scene, line.label);
    const wide = ctx.measureText(label).width;
    if (x + wide > layout.right) continue;
    taken.set(line.to, x + wide + 8);
    ctx.strokeStyle = palette.surface;
    ctx.lineWidth = 3;
    ctx.strokeText(label, x, below);
    ctx.fillStyle = palette.ink2;
    ctx.fillText(label, x, below);
  }
  ctx.lineJoin = "miter";
}
