/** Draws each node's timeline as bands that show the states it was in. */
import type { DrawContext } from "../draw-context.ts";
import { mix } from "../rgb.ts";
import { FUTURE, PAST } from "../../../worker/messages/happened-before.ts";
import type { Palette, Tone } from "../colors.ts";
import { findFirstIndex, type Band, type Track } from "./trace-index.ts";
import { xToTime, timeToX, type Layout } from "./layout.ts";
import type { View } from "./view.ts";

/** The colored bands that show a node's states are merged if they're narrower than this, in pixels. */
const MIN_BAND_WIDTH = 0.75;
/** Timelines closer together than this, in pixels, have no room for labels between them. */
export const MIN_LABEL_PITCH = 23;

interface Bar {
  readonly x: number;
  readonly y: number;
  readonly width: number;
}

/** A label with the name of a node's state, drawn beside that part of the node's timeline. */
export interface BandLabel {
  readonly text: string;
  readonly x: number;
  readonly y: number;
}

/** Draws the colored bands that show each node's states over time. Returns their count and the labels that fit. */
export function drawBands(ctx: DrawContext, view: View): { count: number; labels: BandLabel[] } {
  const { traceIndex, layout, palette, cone } = view;
  const groups = new Map<string, Bar[]>();
  const labels: BandLabel[] = [];
  let count = 0;
  ctx.font = labelFont(palette);
  ctx.beginPath();
  for (const y of layout.tracks) {
    ctx.moveTo(layout.left, y);
    ctx.lineTo(layout.right, y);
  }
  ctx.strokeStyle = palette.lineSoft;
  ctx.lineWidth = 1;
  ctx.stroke();
  traceIndex.tracks.forEach((track, i) => {
    const y = layout.tracks[i]!;
    let labelEnd = -Infinity;
    for (const { band, x, width } of visibleBands(track, view)) {
      const key = `${band.status} ${band.tone}`;
      const group = groups.get(key);
      if (group) group.push({ x, y, width });
      else groups.set(key, [{ x, y, width }]);
      count++;
      // Omit state names on a client's timeline, which is labeled with its operations instead.
      const text = band.status === "crashed" ? "down" : track.spans.length > 0 ? "" : band.name;
      if (width < 24 || text === "" || layout.pitch < MIN_LABEL_PITCH || x < labelEnd) continue;
      const wide = ctx.measureText(text).width;
      if (wide + 8 > width) continue;
      labels.push({ text, x: x + 4, y: labelY(layout, y) });
      labelEnd = x + wide + 10;
    }
  });
  ctx.globalAlpha = cone ? 0.4 : 1;
  for (const [key, bars] of groups) {
    const [status, tone] = key.split(" ") as [Band["status"], Tone];
    drawBars(ctx, palette, status, tone, bars, layout.band);
  }
  ctx.globalAlpha = 1;
  if (cone) drawCausalRange(ctx, view);
  return { count, labels };
}

export function labelFont(palette: Palette): string {
  return `550 11px ${palette.text}`;
}

/** Returns the y-coordinate of a label above the timeline at `y`. */
export function labelY(layout: Layout, y: number): number {
  return y - layout.band / 2 - 6;
}

/** Draws labels on top of the message lines, outlined in the background color. */
export function drawLabels(ctx: DrawContext, palette: Palette, labels: readonly BandLabel[]): void {
  ctx.font = labelFont(palette);
  ctx.textAlign = "left";
  ctx.textBaseline = "middle";
  ctx.lineJoin = "round";
  for (const { text, x, y } of labels) {
    ctx.strokeStyle = palette.surface;
    ctx.lineWidth = 3.5;
    ctx.strokeText(text, x, y);
    ctx.fillStyle = palette.ink2;
    ctx.fillText(text, x, y);
  }
  ctx.lineJoin = "miter";
}

function* visibleBands(
  { bands }: Track,
  { layout, range, scene }: View,
): Generator<{ readonly band: Band; readonly x: number; readonly width: number }> {
  const endOf = (at: number): number => bands[at + 1]?.time ?? Math.max(scene.end, scene.time);
  const from = range.from;
  for (let at = findFirstIndex(bands.length, (i) => endOf(i) > from); at < bands.length;) {
    const band = bands[at]!;
    const x = Math.max(layout.left, timeToX(layout, range, band.time));
    if (x >= layout.right) return;
    let end = Math.min(layout.right, timeToX(layout, range, endOf(at)));
    let next = at + 1;
    if (end - x < MIN_BAND_WIDTH) {
      end = x + MIN_BAND_WIDTH;
      const beyond = xToTime(layout, range, end);
      next = Math.max(
        next,
        findFirstIndex(bands.length, (i) => endOf(i) > beyond),
      );
    }
    yield { band, x, width: end - x };
    at = next;
  }
}

function drawBars(
  ctx: DrawContext,
  palette: Palette,
  status: Band["status"],
  tone: Tone,
  bars: readonly Bar[],
  thick: number,
): void {
  const color = status === "crashed" ? palette.tone.crashed : palette.tone[tone];
  ctx.beginPath();
  for (const { x, y, width } of bars) {
    // Leave a one-pixel gap between states if there is room.
    const wide = width > 3 ? width - 1 : width;
    ctx.roundRect(x, y - thick / 2, wide, thick, wide > thick ? thick / 2 : 0);
  }
  ctx.fillStyle = mix(palette.surface, color, SHADES[status]);
  ctx.fill();
  if (status === "up") return;
  ctx.strokeStyle = mix(palette.surface, color, 0.8);
  ctx.lineWidth = 1;
  if (status === "paused") {
    ctx.setLineDash([3, 3]);
    ctx.stroke();
    ctx.setLineDash([]);
    return;
  }
  ctx.beginPath();
  for (const { x, y, width } of bars) {
    for (let at = x + 2; at + thick < x + width - 1; at += 5) {
      ctx.moveTo(at, y + thick / 2);
      ctx.lineTo(at + thick, y - thick / 2);
    }
  }
  ctx.stroke();
}

const SHADES: Readonly<Record<Band["status"], number>> = { up: 0.62, paused: 0.16, crashed: 0.2 };

/** Marks the selected event's causal past on each timeline with a solid line, and its causal future with a dashed line. */
function drawCausalRange(ctx: DrawContext, view: View): void {
  const { traceIndex, layout, range, cone, palette, scene } = view;
  if (!cone) return;
  const timeOf = (rowIndex: number): number => traceIndex.rows[rowIndex]!.time;
  const clip = (x: number): number => Math.min(layout.right, Math.max(layout.left, x));
  const past: [number, number, number][] = [];
  const future: [number, number, number][] = [];
  traceIndex.tracks.forEach(({ events }, i) => {
    const y = layout.tracks[i]!;
    const side = (at: number): number => cone.sides[events[at]!]!;
    const itself =
      events[findFirstIndex(events.length, (at) => events[at]! >= cone.at)] === cone.at;
    const begins = findFirstIndex(
      events.length,
      (at) => events[at]! >= cone.at || side(at) !== PAST,
    );
    const follows = findFirstIndex(
      events.length,
      (at) => events[at]! > cone.at && side(at) >= FUTURE,
    );
    const last = itself ? cone.at : begins > 0 ? events[begins - 1]! : null;
    const first = itself ? cone.at : (events[follows] ?? null);
    if (last !== null)
      past.push([clip(timeToX(layout, range, 0)), clip(timeToX(layout, range, timeOf(last))), y]);
    if (first !== null) {
      const end = Math.max(scene.end, scene.time);
      future.push([
        clip(timeToX(layout, range, timeOf(first))),
        clip(timeToX(layout, range, end)),
        y,
      ]);
    }
  });
  const reach = (parts: typeof past): void => {
    ctx.beginPath();
    for (const [from, to, y] of parts) {
      if (to - from < 0.5) continue;
      ctx.moveTo(from, y);
      ctx.lineTo(to, y);
    }
    ctx.stroke();
  };
  ctx.strokeStyle = palette.ink;
  ctx.lineWidth = 2.5;
  reach(past);
  ctx.setLineDash([3, 4]);
  reach(future);
  ctx.setLineDash([]);
}
