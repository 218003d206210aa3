/** Maps events to positions in the diagram, and positions back to events, messages, and nodes. */
import type { TraceRow } from "../../../worker/messages/frame.ts";
import { distance, distanceToSegment, type Point } from "../geometry.ts";
import type { Target } from "../scene.ts";
import { findFirstIndex, type Line } from "./trace-index.ts";
import { xToTime, timeToX } from "./layout.ts";
import { endsOf } from "./lines.ts";
import { visibleInterventions } from "./marks.ts";
import type { View } from "./view.ts";

/** Hit-test tolerances, in pixels. */
export interface HitTolerance {
  readonly event: number;
  readonly line: number;
}
export const MOUSE: HitTolerance = { event: 7, line: 5 };
export const FINGER: HitTolerance = { event: 16, line: 12 };

/** Returns an event's position: on its node's timeline, at one end of a message, or in the row of interventions. */
export function eventPosition(row: TraceRow, view: View): Point | null {
  const { traceIndex, layout, range } = view;
  const x = timeToX(layout, range, row.time);
  if (row.node === null) return { x, y: layout.interventionsY };
  if (row.type === "drop" || row.type === "held" || row.type === "duplicate") {
    const line = traceIndex.line(row.message);
    if (!line) return null;
    const ends = endsOf(line, view);
    return { x, y: row.type === "duplicate" ? ends.y0 : ends.y1 };
  }
  const kept =
    row.type === "stalled" || row.type === "resent" ? traceIndex.line(row.message) : null;
  if (kept) return { x, y: endsOf(kept, view).y0 };
  const y = layout.tracks[traceIndex.trackOf(row.node)];
  return y === undefined ? null : { x, y };
}

/** Returns the target at a point. Events have priority, followed by message lines and then node bands. */
export function hit(at: Point, view: View, reach: HitTolerance): Target | null {
  const { layout, traceIndex } = view;
  if (at.x < layout.left - reach.event || at.x > layout.right + reach.event) return null;
  if (at.y < layout.top) {
    const mark = visibleInterventions(view).find(
      ({ x }) => Math.abs(x - at.x) <= Math.max(9, reach.event),
    );
    const row = mark?.rows.find((entry) => entry.type === "verdict") ?? mark?.rows.at(-1);
    return row ? { type: "event", id: row.id } : null;
  }
  if (at.y > layout.bottom) return null;
  const event = eventAt(at, view, reach.event);
  if (event !== null) return { type: "event", id: event };
  const line = lineAt(at, view, reach.line);
  if (line) return { type: "message", id: line.id };
  const track = trackAt(at, view, layout.band / 2 + 3);
  return track < 0 ? null : { type: "node", id: traceIndex.tracks[track]!.id };
}

function trackAt(at: Point, { layout }: View, within: number): number {
  return layout.tracks.findIndex((y) => Math.abs(y - at.y) <= within);
}

/**
 * Returns the ID of the event nearest to a point. A message delivery is preferred over the events that it triggers at
 * the same time, because the delivery is the one with a visible symbol.
 */
function eventAt(at: Point, view: View, reach: number): number | null {
  const { traceIndex, layout, range } = view;
  const track = trackAt(at, view, Math.min(layout.pitch / 2, Math.max(reach, layout.band / 2 + 2)));
  let best: TraceRow | null = null;
  let least = Infinity;
  const consider = (row: TraceRow, away: number): void => {
    const cost = away - (HIT_PRIORITY[row.type] ?? 0);
    if (away <= reach && cost < least) [best, least] = [row, cost];
  };
  const events = traceIndex.tracks[track]?.events;
  if (events) {
    const timeOf = (k: number): number => traceIndex.rows[events[k]!]!.time;
    const from = xToTime(layout, range, at.x - reach);
    const to = xToTime(layout, range, at.x + reach);
    for (let k = findFirstIndex(events.length, (i) => timeOf(i) >= from); k < events.length; k++) {
      if (timeOf(k) > to) break;
      consider(traceIndex.rows[events[k]!]!, Math.abs(timeToX(layout, range, timeOf(k)) - at.x));
    }
  }
  const from = xToTime(layout, range, at.x - reach);
  const to = xToTime(layout, range, at.x + reach);
  for (const line of traceIndex.between(from, to)) {
    const rowIndex = line.lost ? line.endRowIndex : line.heldRowIndex;
    const row = traceIndex.rows[rowIndex];
    const point = row && eventPosition(row, view);
    if (row && point) consider(row, distance(point, at));
  }
  return (best as TraceRow | null)?.id ?? null;
}

/**
 * The number of pixels subtracted from an event's distance to the pointer, by event type. This makes a click on
 * overlapping events select the most visible one.
 */
const HIT_PRIORITY: Readonly<Partial<Record<TraceRow["type"], number>>> = {
  deliver: 2,
  drop: 2,
  held: 1.5,
  timer: 1.2,
  crash: 3,
  restart: 2,
  call: 1.4,
  return: 1.4,
  log: 1,
  send: 0.6,
};

function lineAt(at: Point, view: View, reach: number): Line | null {
  const { traceIndex, layout, range } = view;
  const from = xToTime(layout, range, at.x - reach);
  const to = xToTime(layout, range, at.x + reach);
  let best: Line | null = null;
  let least = reach;
  for (const line of traceIndex.between(from, to)) {
    const { x0, y0, x1, y1 } = endsOf(line, view);
    const away = distanceToSegment(at, { x: x0, y: y0 }, { x: x1, y: y1 });
    if (away < least) [best, least] = [line, away];
  }
  return best;
}
