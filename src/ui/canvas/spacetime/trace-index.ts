/**
 * Indexes a run's trace events (rows) for the space-time diagram. The index holds each node's states and events, each
 * message's line, the user's interventions, and the results of guarantee checks. It's updated incrementally as the run
 * grows or branches.
 */
import type { PacketFrame, TraceRow } from "../../../worker/messages/frame.ts";
import { HappenedBefore, processOf } from "../../../worker/messages/happened-before.ts";
import type { Manifest } from "../../../worker/messages/manifest.ts";
import type { Glyph, Tone } from "../colors.ts";

/** A period that a node spent in one state, from `time` until the node's next `Band` begins. */
export interface Band {
  readonly rowIndex: number;
  /** Simulated µs. */
  readonly time: number;
  readonly status: "up" | "paused" | "crashed";
  readonly stateName: string;
  /** The state's own name, without its parent states. */
  readonly name: string;
  readonly tone: Tone;
}

/** A client's operation from its call to its return. */
export interface Span {
  readonly rowIndex: number;
  /** The ID of the `call` event that started the operation. */
  readonly call: number;
  /** When the operation returned, in simulated µs, or null while it's pending. */
  end: number | null;
  endRowIndex: number;
  outcome: "ok" | "fail" | "unknown" | null;
}

/** A node's timeline. */
export interface Track {
  readonly id: string;
  readonly kind: string;
  readonly bands: Band[];
  /** The node's events, as indexes into the trace's rows. */
  readonly events: number[];
  /** The node's events that get their own symbol (such as timers and crashes), as indexes into the trace's rows. */
  readonly marks: number[];
  readonly spans: Span[];
}

const NO_STALLS: Line["stalls"] = [];

/** A message, from its send event to its delivery or drop. */
export interface Line {
  readonly id: number;
  /** The index of the sender's timeline in `tracks`. `to` is the index of the receiver's. */
  readonly from: number;
  readonly to: number;
  readonly label: string;
  readonly tone: Tone;
  readonly glyph: Glyph;
  /** The position in the trace of the event that sent or duplicated the message. */
  readonly rowIndex: number;
  /** When the message was sent or duplicated, in simulated µs. */
  readonly sent: number;
  /** The original message, if this one was duplicated in flight. */
  readonly of: Line | null;
  /**
   * The times at which the message got stuck on a stalled link and was resent. The entries alternate: stuck, resent,
   * stuck, and so on.
   */
  stalls: readonly { readonly rowIndex: number; readonly time: number }[];
  /** When the message began to wait for the user to deliver it, in simulated µs. */
  held: number | null;
  heldRowIndex: number;
  /** When the message was delivered or dropped, in simulated µs, or null while it's in flight. */
  end: number | null;
  endRowIndex: number;
  /** How far the message got, from 0 to 1. */
  progress: number;
  lost: boolean;
  /**
   * The most recent estimate of when the message will arrive, in simulated µs. It's used while the message is in
   * flight.
   */
  arrives: number | null;
}

const NOT_FOUND = -1;
/**
 * Messages that take longer than this to arrive, in simulated µs, are kept in a separate list. That way, a search for
 * the other messages in a time range only has to look back this far.
 */
const LONG_DURATION = 1_500_000;

export class TraceIndex {
  readonly rows: TraceRow[] = [];
  readonly tracks: readonly Track[];
  readonly lines: Line[] = [];
  /** The positions in `rows` of the user's interventions. */
  readonly interventions: number[] = [];
  /** The positions in `rows` of the results of guarantee checks. */
  readonly verdicts: number[] = [];
  readonly order: HappenedBefore = new HappenedBefore();
  readonly #index: ReadonlyMap<string, number>;
  readonly #tones: ReadonlyMap<string, ReadonlyMap<string, Tone>>;
  readonly #messages = new Map<number, Line>();
  readonly #open = new Map<number, Line>();
  #long: Line[] = [];
  #revision = -1;
  #source: readonly TraceRow[] | null = null;

  constructor(manifest: Manifest) {
    this.tracks = manifest.nodes.map(({ id, kind }) => ({
      ...{ id, kind, bands: [], events: [], marks: [], spans: [] },
    }));
    this.#index = new Map(this.tracks.map((track, i) => [track.id, i]));
    this.#tones = new Map(
      Object.entries(manifest.charts).map(([kind, chart]) => [
        kind,
        new Map(chart.states.flatMap(({ id, tone }) => (tone ? [[id, tone] as const] : []))),
      ]),
    );
  }

  /**
   * Updates the index to match the trace events in `rows`, and returns whether anything changed. Events that haven't
   * changed must be the same objects as in the previous call.
   */
  follow(rows: readonly TraceRow[], revision: number): boolean {
    if (rows === this.#source && revision === this.#revision) return false;
    this.#source = rows;
    this.#revision = revision;
    const kept = this.#commonPrefix(rows);
    if (kept < this.rows.length) this.#truncate(kept);
    for (let rowIndex = kept; rowIndex < rows.length; rowIndex++)
      this.#addRow(rows[rowIndex]!, rowIndex);
    return true;
  }

  /** Records the expected arrival times of the messages in flight. */
  expect(packets: Iterable<PacketFrame>): void {
    for (const { id, arrives } of packets) {
      const line = this.#open.get(id);
      if (line) line.arrives = arrives;
    }
  }

  trackOf(node: string | null): number {
    return node === null ? NOT_FOUND : (this.#index.get(node) ?? NOT_FOUND);
  }

  line(message: number): Line | undefined {
    return this.#messages.get(message);
  }

  /** Yields every message line that may be visible between two times, in no particular order. */
  *between(from: number, to: number): Generator<Line> {
    const { lines } = this;
    for (
      let i = findFirstIndex(lines.length, (at) => lines[at]!.sent >= from - LONG_DURATION);
      ;
      i++
    ) {
      const line = lines[i];
      if (!line || line.sent > to) break;
      if (line.end === null ? line.sent >= from - LONG_DURATION : line.end >= from) yield line;
    }
    for (const line of this.#long)
      if (line.sent < from - LONG_DURATION && line.end !== null && line.end >= from) yield line;
    for (const line of this.#open.values()) if (line.sent < from - LONG_DURATION) yield line;
  }

  /** Returns how many events at the start of `rows` are already in the index. */
  #commonPrefix(rows: readonly TraceRow[]): number {
    const most = Math.min(rows.length, this.rows.length);
    if (most === 0 || rows[0] !== this.rows[0]) return 0;
    if (rows[most - 1] === this.rows[most - 1]) return most;
    return findFirstIndex(most, (rowIndex) => rows[rowIndex] !== this.rows[rowIndex]);
  }

  #truncate(length: number): void {
    const beyond = (rowIndex: number): boolean => rowIndex >= length;
    this.rows.length = length;
    this.order.truncate(length);
    for (const list of [this.interventions, this.verdicts]) truncateWhere(list, beyond);
    for (const { bands, events, marks, spans } of this.tracks) {
      truncateWhere(events, beyond);
      truncateWhere(marks, beyond);
      truncateWhere(bands, (band) => beyond(band.rowIndex));
      truncateWhere(spans, (span) => beyond(span.rowIndex));
      for (const span of spans)
        if (beyond(span.endRowIndex))
          Object.assign(span, { end: null, endRowIndex: NOT_FOUND, outcome: null });
    }
    for (const line of this.lines) {
      if (beyond(line.rowIndex)) {
        this.#messages.delete(line.id);
        this.#open.delete(line.id);
      } else {
        if (line.stalls.length > 0)
          line.stalls = line.stalls.filter((stall) => !beyond(stall.rowIndex));
        if (beyond(line.heldRowIndex)) Object.assign(line, { held: null, heldRowIndex: NOT_FOUND });
        if (beyond(line.endRowIndex)) {
          Object.assign(line, { end: null, endRowIndex: NOT_FOUND, progress: 1, lost: false });
          this.#open.set(line.id, line);
        }
      }
    }
    truncateWhere(this.lines, (line) => beyond(line.rowIndex));
    this.#long = this.#long.filter((line) => line.end !== null && !beyond(line.rowIndex));
  }

  #addRow(row: TraceRow, rowIndex: number): void {
    this.rows.push(row);
    this.order.push(row);
    const track = this.tracks[this.trackOf(row.node)];
    switch (row.type) {
      case "intervention":
        this.interventions.push(rowIndex);
        return;
      case "verdict":
        this.verdicts.push(rowIndex);
        return;
      case "send":
      case "duplicate":
        this.#depart(row, rowIndex);
        break;
      case "held":
      case "deliver":
      case "drop":
        this.#arrive(row, rowIndex);
        break;
      case "stalled":
      case "resent": {
        const line = this.#messages.get(row.message);
        if (line) line.stalls = [...line.stalls, { rowIndex, time: row.time }];
        break;
      }
      case "stateName":
      case "crash":
      case "restart":
      case "pause":
      case "resume":
        if (track) this.#addBand(track, row, rowIndex);
        break;
      case "call":
        track?.spans.push({
          rowIndex,
          call: row.id,
          end: null,
          endRowIndex: NOT_FOUND,
          outcome: null,
        });
        break;
      case "return":
        if (track) closeSpan(track, row, rowIndex);
        break;
      default:
        break;
    }
    // Add only the node's own events to its timeline. Network events, such as a drop, are shown on the message's line.
    if (track && (processOf(row) !== null || row.type === "retransmit"))
      track.events.push(rowIndex);
    if (track && (MARKED_TYPES.has(row.type) || (row.type === "log" && row.weight === "turn")))
      track.marks.push(rowIndex);
  }

  #depart(row: TraceRow, rowIndex: number): void {
    const from = this.trackOf(row.node);
    const to = this.trackOf(row.peer);
    if (from === NOT_FOUND || to === NOT_FOUND) return;
    const { message: id, label, tone = "plain", glyph = "circle", time: sent } = row;
    const of = row.of === undefined ? null : (this.#messages.get(row.of) ?? null);
    const line: Line = {
      ...{ id, from, to, label, tone, glyph, rowIndex, sent, of },
      ...{
        held: null,
        heldRowIndex: NOT_FOUND,
        end: null,
        endRowIndex: NOT_FOUND,
        progress: 1,
        lost: false,
      },
      arrives: null,
      stalls: NO_STALLS,
    };
    this.lines.push(line);
    this.#messages.set(id, line);
    this.#open.set(id, line);
  }

  #arrive(row: TraceRow, rowIndex: number): void {
    const line = this.#messages.get(row.message);
    if (!line) return;
    if (row.type === "held") {
      line.held = row.time;
      line.heldRowIndex = rowIndex;
      return;
    }
    line.end = row.time;
    line.endRowIndex = rowIndex;
    line.lost = row.type === "drop";
    line.progress = row.type === "drop" ? (row.at ?? 1) : 1;
    this.#open.delete(line.id);
    if (line.end - line.sent > LONG_DURATION) this.#long.push(line);
  }

  #addBand(track: Track, row: TraceRow, rowIndex: number): void {
    const { bands } = track;
    const last = bands.at(-1);
    const { time } = row;
    if (row.type === "stateName") {
      const { from, to } = row.stateName ?? { from: "", to: "" };
      // If the start of the trace was discarded, assume that the node has been in the `from` state since time 0.
      if (!last && from !== "") bands.push(this.#band(track, rowIndex, 0, "up", from));
      bands.push(
        this.#band(track, rowIndex, time, last?.status === "paused" ? "paused" : "up", to),
      );
    } else {
      const status = STATUS[row.type as keyof typeof STATUS];
      const stateName =
        row.type === "crash" || row.type === "restart" ? "" : (last?.stateName ?? "");
      bands.push(this.#band(track, rowIndex, time, status, stateName));
    }
  }

  #band(
    track: Track,
    rowIndex: number,
    time: number,
    status: Band["status"],
    stateName: string,
  ): Band {
    return {
      rowIndex,
      time,
      status,
      stateName,
      name: shortStateName(stateName),
      tone: this.#toneOf(track.kind, stateName),
    };
  }

  /**
   * Returns a state's color (tone). A nested state without a color inherits its nearest ancestor's. For parallel states
   * such as `a+b`, the first one with a color wins.
   */
  #toneOf(kind: string, stateName: string): Tone {
    const tones = this.#tones.get(kind);
    for (const region of stateName.split("+")) {
      for (
        let path = region;
        path !== "";
        path = path.slice(0, Math.max(0, path.lastIndexOf(".")))
      ) {
        const tone = tones?.get(path);
        if (tone) return tone;
      }
    }
    return kind === "client" ? "client" : "plain";
  }
}

const MARKED_TYPES: ReadonlySet<TraceRow["type"]> = new Set([
  ...(["timer", "crash", "restart", "pause", "resume", "error", "remark"] as const),
]);

/**
 * Ends a client operation, given its return event. In an imported recording, that event identifies the operation.
 * Otherwise, the oldest pending operation is ended.
 */
function closeSpan(track: Track, row: TraceRow, rowIndex: number): void {
  const span =
    track.spans.findLast((candidate) => candidate.call === row.cause && candidate.end === null) ??
    track.spans.findLast(
      (candidate, i, all) => candidate.end === null && (i === 0 || all[i - 1]!.end !== null),
    );
  if (!span) return;
  span.end = row.time;
  span.endRowIndex = rowIndex;
  span.outcome = row.outcome ?? "unknown";
}

const STATUS = { crash: "crashed", restart: "up", pause: "paused", resume: "up" } as const;

function shortStateName(stateName: string): string {
  return stateName
    .split("+")
    .map((region) => region.slice(region.lastIndexOf(".") + 1))
    .join("+");
}

/** Truncates a list at the first item for which `beyond` is true. */
function truncateWhere<T>(list: T[], beyond: (item: T) => boolean): void {
  list.length = findFirstIndex(list.length, (at) => beyond(list[at]!));
}

/** Binary searches for the first index at which the condition is true. It must also be true at all later indexes. */
export function findFirstIndex(length: number, holds: (at: number) => boolean): number {
  let low = 0;
  let high = length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (holds(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}
