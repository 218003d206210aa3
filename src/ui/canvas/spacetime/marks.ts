/**
 * Draws events such as timers, crashes, and client operations on the nodes' timelines. Also draws the row above them,
 * which shows user interventions and the results of guarantee checks.
 */
import type { DrawContext } from "../draw-context.ts";
import { CONCURRENT } from "../../../worker/messages/happened-before.ts";
import type { TraceRow } from "../../../worker/messages/frame.ts";
import { findFirstIndex, type Span } from "./trace-index.ts";
import { labelFont, labelY, MIN_LABEL_PITCH, type BandLabel } from "./bands.ts";
import { drawIcon, isRepair } from "./icons.ts";
import { xToTime, timeToX } from "./layout.ts";
import { named, type View } from "./view.ts";

/** Timer marks closer together than this on a timeline, in pixels, are drawn as one. */
const MIN_TIMER_GAP = 2.5;
/** The minimum width of a label, in pixels. */
const MIN_LABEL_WIDTH = 20;
/** Timer marks are drawn faintly when more than this many are in view. */
const MANY_TIMERS = 90;

/** Draws fired timers, key log events, crashes, and errors on each node's timeline. */
export function drawMarks(ctx: DrawContext, view: View): void {
  const { traceIndex, layout, range, palette, cone } = view;
  const to = range.from + range.span;
  const timers: [x: number, y: number][] = [];
  const keyEvents: [x: number, y: number][] = [];
  const failures: [x: number, y: number][] = [];
  traceIndex.tracks.forEach(({ marks }, i) => {
    const y = layout.tracks[i]!;
    const timeOf = (rowIndex: number): number => traceIndex.rows[rowIndex]!.time;
    let lastTimer = -Infinity;
    let at = findFirstIndex(marks.length, (k) => timeOf(marks[k]!) >= range.from);
    for (; at < marks.length; at++) {
      const row = traceIndex.rows[marks[at]!]!;
      if (row.time > to) break;
      if (cone && cone.sides[marks[at]!] === CONCURRENT) continue;
      const x = timeToX(layout, range, row.time);
      if (row.type === "timer") {
        if (x - lastTimer < MIN_TIMER_GAP) continue;
        lastTimer = x;
        timers.push([x, y]);
      } else if (row.type === "log") keyEvents.push([x, y]);
      else if (row.type === "crash" || row.type === "error") failures.push([x, y]);
    }
  });
  const half = layout.band / 2;
  drawTimers(ctx, view, timers, half);
  ctx.beginPath();
  for (const [x, y] of keyEvents) {
    const r = half + 2.5;
    ctx.moveTo(x, y - r);
    ctx.lineTo(x + r * 0.8, y);
    ctx.lineTo(x, y + r);
    ctx.lineTo(x - r * 0.8, y);
    ctx.closePath();
  }
  ctx.fillStyle = palette.ink;
  ctx.fill();
  ctx.strokeStyle = palette.surface;
  ctx.lineWidth = 1.5;
  ctx.stroke();
  ctx.beginPath();
  for (const [x, y] of failures) {
    ctx.moveTo(x, y - half - 5);
    ctx.lineTo(x, y + half + 5);
  }
  ctx.strokeStyle = palette.broken;
  ctx.lineWidth = 2;
  ctx.stroke();
}

/** Draws a pin for each timer that fired. If there are many, they are faded so that the events they trigger stand out. */
function drawTimers(
  ctx: DrawContext,
  { palette }: View,
  timers: readonly (readonly [x: number, y: number])[],
  half: number,
): void {
  const isDense = timers.length > MANY_TIMERS;
  ctx.globalAlpha = isDense ? 0.4 : 1;
  ctx.beginPath();
  for (const [x, y] of timers) {
    ctx.moveTo(x, y + half);
    ctx.lineTo(x, y - half - 3);
  }
  ctx.strokeStyle = palette.ink2;
  ctx.lineWidth = isDense ? 1 : 1.2;
  ctx.stroke();
  ctx.globalAlpha = 1;
  if (isDense) return;
  ctx.beginPath();
  for (const [x, y] of timers) {
    ctx.moveTo(x + 1.9, y - half - 4);
    ctx.arc(x, y - half - 4, 1.9, 0, 2 * Math.PI);
  }
  ctx.fillStyle = palette.ink2;
  ctx.fill();
}

/**
 * Draws each client operation as a bracket from call to return: dashed if the outcome is unknown, and red if it
 * failed. Returns the labels that fit.
 */
export function drawSpans(ctx: DrawContext, view: View): BandLabel[] {
  const { traceIndex, layout, range, palette, scene, cone } = view;
  const to = range.from + range.span;
  const brackets: Bracket[] = [];
  ctx.globalAlpha = cone ? 0.4 : 1;
  ctx.font = labelFont(palette);
  const labels: BandLabel[] = [];
  traceIndex.tracks.forEach(({ spans }, i) => {
    const y = layout.tracks[i]! + layout.band / 2 + 4;
    const begins = (k: number): number => traceIndex.rows[spans[k]!.rowIndex]!.time;
    const isSeen = (k: number): boolean => (spans[k]!.end ?? Infinity) >= range.from;
    // Binary search for the first visible operation. Imported recordings start at 0 instead, because their operations
    // can be nested and aren't sorted by end time.
    const first = scene.manifest.recording ? 0 : findFirstIndex(spans.length, isSeen);
    let labelEnd = -Infinity;
    let last = -Infinity;
    for (let k = first; k < spans.length && begins(k) <= to; k++) {
      const span = spans[k]!;
      const x0 = timeToX(layout, range, begins(k));
      const x1 = timeToX(layout, range, span.end ?? Math.max(scene.time, scene.end));
      if (!isSeen(k) || Math.abs(x1 - last) < 1) continue;
      last = x1;
      brackets.push({ x0, x1, y, outcome: span.outcome });
      const next = k + 1 < spans.length ? timeToX(layout, range, begins(k + 1)) : Infinity;
      // A pending operation's bracket ends at the playhead, so its label must not extend past that point.
      const room = span.end === null ? x1 : Math.min(next - 4, layout.right);
      if (layout.pitch < MIN_LABEL_PITCH || room - x0 < MIN_LABEL_WIDTH) continue;
      const row = traceIndex.rows[span.endRowIndex < 0 ? span.rowIndex : span.endRowIndex]!;
      const text = named(scene, row.label.replace(/^requests /, ""));
      const x = Math.max(x0, layout.left) + 1;
      const wide = ctx.measureText(text).width;
      if (x < labelEnd || x + wide > room) continue;
      labels.push({ text, x: x + 3, y: labelY(layout, layout.tracks[i]!) });
      labelEnd = x + wide + 8;
    }
  });
  drawBrackets(ctx, view, brackets);
  ctx.globalAlpha = 1;
  return scene.manifest.recording ? [...labels, ...logLines(ctx, view)] : labels;
}

/** Returns labels for the log lines of an imported recording. Each is truncated to fit before the node's next event. */
function logLines(ctx: DrawContext, { traceIndex, layout, range }: View): BandLabel[] {
  if (layout.pitch < MIN_LABEL_PITCH) return [];
  return traceIndex.tracks.flatMap(({ marks, bands, spans }, i) => {
    // Skip timelines that are already labeled with node states or client operations.
    if (bands.length + spans.length > 0) return [];
    const xs = marks.map((rowIndex) => timeToX(layout, range, traceIndex.rows[rowIndex]!.time));
    return xs.flatMap((x, k) => {
      const room = Math.min(xs[k + 1] ?? Infinity, layout.right) - x - 8;
      if (x < layout.left || room < 2 * MIN_LABEL_WIDTH) return [];
      const { label } = traceIndex.rows[marks[k]!]!;
      const fits = Math.floor((label.length * room) / ctx.measureText(label).width);
      const text = fits >= label.length ? label : `${label.slice(0, fits - 1)}…`;
      return [{ text, x: x + 3, y: labelY(layout, layout.tracks[i]!) }];
    });
  });
}

interface Bracket {
  readonly x0: number;
  readonly x1: number;
  readonly y: number;
  readonly outcome: Span["outcome"];
}

function drawBrackets(ctx: DrawContext, { palette }: View, brackets: readonly Bracket[]): void {
  const { client } = palette.tone;
  ctx.lineWidth = 1.4;
  for (const [outcome, color] of [
    ["ok", client],
    [null, client],
    ["unknown", palette.unknown],
    ["fail", palette.broken],
  ] as const) {
    ctx.beginPath();
    for (const { x0, x1, y, outcome: how } of brackets) {
      if (how !== outcome) continue;
      ctx.moveTo(x0, y - 3);
      ctx.lineTo(x0, y + 3);
      ctx.lineTo(x1, y + 3);
      // Leave the bracket open while the operation is pending.
      if (how !== null) ctx.lineTo(x1, y - 3);
    }
    ctx.strokeStyle = color;
    if (outcome === "unknown") ctx.setLineDash([3, 2]);
    ctx.stroke();
    ctx.setLineDash([]);
  }
}

/** An icon in the row of user interventions above the timelines. It stands for one event, or several close together. */
export interface InterventionMark {
  readonly x: number;
  readonly rows: readonly TraceRow[];
}

const MIN_MARK_GAP = 17;

/**
 * Returns the icons for the user interventions and guarantee check results in view. Events that are close together
 * share one icon.
 */
export function visibleInterventions(view: View): InterventionMark[] {
  const { traceIndex, layout, range } = view;
  const to = xToTime(layout, range, layout.right);
  const gathered: { x: number; rows: TraceRow[] }[] = [];
  const rowIndexes = [traceIndex.interventions, traceIndex.verdicts].flatMap((list) => {
    const first = findFirstIndex(list.length, (k) => traceIndex.rows[list[k]!]!.time >= range.from);
    const end = findFirstIndex(list.length, (k) => traceIndex.rows[list[k]!]!.time > to);
    return list.slice(first, end);
  });
  for (const rowIndex of rowIndexes.sort((a, b) => a - b)) {
    const row = traceIndex.rows[rowIndex]!;
    const x = timeToX(layout, range, row.time);
    const last = gathered.at(-1);
    if (last && x - last.x < MIN_MARK_GAP) last.rows.push(row);
    else gathered.push({ x, rows: [row] });
  }
  return gathered;
}

function isViolation(row: TraceRow): boolean {
  return row.type === "verdict" && row.verdict === "violated";
}

export function drawInterventions(ctx: DrawContext, view: View): void {
  const { layout, palette } = view;
  const marks = visibleInterventions(view);
  const y = layout.interventionsY;
  for (const { x, rows } of marks) {
    const violation = rows.some(isViolation);
    ctx.beginPath();
    ctx.moveTo(x, y + 8);
    ctx.lineTo(x, layout.bottom);
    ctx.strokeStyle = violation ? palette.broken : palette.line;
    ctx.lineWidth = violation ? 1.5 : 1;
    ctx.setLineDash(violation ? [] : [2, 3]);
    ctx.stroke();
    ctx.setLineDash([]);
    if (violation) {
      drawFlag(ctx, x, y, palette.broken);
      continue;
    }
    const interventions = rows.filter((row) => row.type === "intervention");
    const isRecovery = interventions.every((row) => isRepair(row.intervention ?? ""));
    const color = isRecovery ? palette.act : palette.broken;
    ctx.beginPath();
    ctx.moveTo(x + 8, y);
    ctx.arc(x, y, 8, 0, 2 * Math.PI);
    ctx.fillStyle = palette.surface;
    ctx.fill();
    ctx.strokeStyle = color;
    ctx.lineWidth = 1.5;
    ctx.stroke();
    if (rows.length === 1 && interventions.length === 1) {
      ctx.lineCap = "round";
      ctx.lineJoin = "round";
      drawIcon(ctx, rows[0]!.intervention ?? "", x, y, 4.4);
      ctx.lineCap = "butt";
      ctx.lineJoin = "miter";
      continue;
    }
    ctx.font = `600 10px ${palette.mono}`;
    ctx.textAlign = "center";
    ctx.textBaseline = "middle";
    ctx.fillStyle = color;
    ctx.fillText(rows.length === 1 ? "✓" : String(rows.length), x, y + 0.5);
  }
}

function drawFlag(ctx: DrawContext, x: number, y: number, color: string): void {
  ctx.beginPath();
  ctx.moveTo(x, y - 9);
  ctx.lineTo(x + 12, y - 5);
  ctx.lineTo(x, y);
  ctx.closePath();
  ctx.fillStyle = color;
  ctx.fill();
  ctx.beginPath();
  ctx.moveTo(x, y - 9);
  ctx.lineTo(x, y + 8);
  ctx.strokeStyle = color;
  ctx.lineWidth = 1.5;
  ctx.stroke();
}
