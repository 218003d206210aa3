/**
 * Indexes a run's trace rows for the diagram: state bands and events for each node, a line for each message, and the
 * interventions and verdicts. The index is updated incrementally as rows are appended or discarded by a fork.
 */
import type { PacketFrame, TraceRow } from "../../../worker/messages/frame.ts";
import { HappenedBefore, processOf } from "../../../worker/messages/happened-before.ts";
import type { Manifest } from "../../../worker/messages/manifest.ts";
import type { Glyph, Tone } from "../colors.ts";

/** A period that a node spent in one state, from `time` until the next band. */
export interface Band {
  readonly place: number;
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
  readonly place: number;
  /** The ID of its `call` event. */
  readonly call: number;
  /** When it returned, in simulated µs, or null while it's pending. */
  end: number | null;
  endPlace: number;
  outcome: "ok" | "fail" | "unknown" | null;
}

/** A node's timeline. */
export interface Track {
  readonly id: string;
  readonly kind: string;
  readonly bands: Band[];
  /** The row indexes of the node's events. */
  readonly events: number[];
  /** The row indexes of the events that are drawn with their own mark. */
  readonly marks: number[];
  readonly spans: Span[];
}

const NEVER: Line["stalls"] = [];

/** A message, from its send event to its delivery or drop. */
export interface Line {
  readonly id: number;
  /** The track indexes of the sender and the receiver. */
  readonly from: number;
  readonly to: number;
  readonly label: string;
  readonly tone: Tone;
  readonly glyph: Glyph;
  /** The row index of the send or duplicate event. `sent` is its time, in simulated µs. */
  readonly place: number;
  readonly sent: number;
  /** The original message, if this one was duplicated in flight. */
  readonly of: Line | null;
  /** Alternating entries for when the message stalled at its sender and when it was resent. */
  stalls: readonly { readonly place: number; readonly time: number }[];
  /** When the message began to wait for the user to deliver it, in simulated µs. */
  held: number | null;
  heldPlace: number;
  /** When the message was delivered or dropped, in simulated µs, or null while it's in flight. */
  end: number | null;
  endPlace: number;
  /** How far the message got, from 0 to 1. */
  share: number;
  lost: boolean;
  /** The latest expected arrival time while the message is in flight, in simulated µs. */
  arrives: number | null;
}

const NOWHERE = -1;
/** Lines that last longer than this, in simulated µs, are stored separately so that the rest can be found by start time. */
const LONG = 1_500_000;

export class TraceIndex {
  readonly rows: TraceRow[] = [];
  readonly tracks: readonly Track[];
  readonly lines: Line[] = [];
  /** The row indexes of the interventions, and of the verdicts. */
  readonly hands: number[] = [];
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

  /** Syncs the index with `rows`, and returns whether anything changed. Unchanged rows must keep their object identity. */
  follow(rows: readonly TraceRow[], revision: number): boolean {
    if (rows === this.#source && revision === this.#revision) return false;
    this.#source = rows;
    this.#revision = revision;
    const kept = this.#shared(rows);
    if (kept < this.rows.length) this.#truncate(kept);
    for (let place = kept; place < rows.length; place++) this.#take(rows[place]!, place);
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
    return node === null ? NOWHERE : (this.#index.get(node) ?? NOWHERE);
  }

  line(message: number): Line | undefined {
    return this.#messages.get(message);
  }

  /** Yields every line that may be visible between two times, in no particular order. */
  *between(from: number, to: number): Generator<Line> {
    const { lines } = this;
    for (let i = firstFrom(lines.length, (at) => lines[at]!.sent >= from - LONG); ; i++) {
      const line = lines[i];
      if (!line || line.sent > to) break;
      if (line.end === null ? line.sent >= from - LONG : line.end >= from) yield line;
    }
    for (const line of this.#long)
      if (line.sent < from - LONG && line.end !== null && line.end >= from) yield line;
    for (const line of this.#open.values()) if (line.sent < from - LONG) yield line;
  }

  /** Returns how many leading rows are already indexed. */
  #shared(rows: readonly TraceRow[]): number {
    const most = Math.min(rows.length, this.rows.length);
    if (most === 0 || rows[0] !== this.rows[0]) return 0;
    if (rows[most - 1] === this.rows[most - 1]) return most;
    return firstFrom(most, (place) => rows[place] !== this.rows[place]);
  }

  #truncate(length: number): void {
    const beyond = (place: number): boolean => place >= length;
    this.rows.length = length;
    this.order.truncate(length);
    for (const list of [this.hands, this.verdicts]) cut(list, beyond);
    for (const { bands, events, marks, spans } of this.tracks) {
      cut(events, beyond);
      cut(marks, beyond);
      cut(bands, (band) => beyond(band.place));
      cut(spans, (span) => beyond(span.place));
      for (const span of spans)
        if (beyond(span.endPlace))
          Object.assign(span, { end: null, endPlace: NOWHERE, outcome: null });
    }
    for (const line of this.lines) {
      if (beyond(line.place)) {
        this.#messages.delete(line.id);
        this.#open.delete(line.id);
      } else {
        if (line.stalls.length > 0)
          line.stalls = line.stalls.filter((stall) => !beyond(stall.place));
        if (beyond(line.heldPlace)) Object.assign(line, { held: null, heldPlace: NOWHERE });
        if (beyond(line.endPlace)) {
          Object.assign(line, { end: null, endPlace: NOWHERE, share: 1, lost: false });
          this.#open.set(line.id, line);
        }
      }
    }
    cut(this.lines, (line) => beyond(line.place));
    this.#long = this.#long.filter((line) => line.end !== null && !beyond(line.place));
  }

  #take(row: TraceRow, place: number): void {
    this.rows.push(row);
    this.order.push(row);
    const track = this.tracks[this.trackOf(row.node)];
    switch (row.type) {
      case "intervention":
        this.hands.push(place);
        return;
      case "verdict":
        this.verdicts.push(place);
        return;
      case "send":
      case "duplicate":
        this.#depart(row, place);
        break;
      case "held":
      case "deliver":
      case "drop":
        this.#arrive(row, place);
        break;
      case "stalled":
      case "resent": {
        const line = this.#messages.get(row.message);
        if (line) line.stalls = [...line.stalls, { place, time: row.time }];
        break;
      }
      case "stateName":
      case "crash":
      case "restart":
      case "pause":
      case "resume":
        if (track) this.#turn(track, row, place);
        break;
      case "call":
        track?.spans.push({ place, call: row.id, end: null, endPlace: NOWHERE, outcome: null });
        break;
      case "return":
        if (track) answer(track, row, place);
        break;
      default:
        break;
    }
    // Events that happen to a message in flight belong to the message's line, not to the sender's timeline.
    if (track && (processOf(row) !== null || row.type === "retransmit")) track.events.push(place);
    if (track && (MARKED.has(row.type) || (row.type === "log" && row.weight === "turn")))
      track.marks.push(place);
  }

  #depart(row: TraceRow, place: number): void {
    const from = this.trackOf(row.node);
    const to = this.trackOf(row.peer);
    if (from === NOWHERE || to === NOWHERE) return;
    const { message: id, label, tone = "plain", glyph = "circle", time: sent } = row;
    const of = row.of === undefined ? null : (this.#messages.get(row.of) ?? null);
    const line: Line = {
      ...{ id, from, to, label, tone, glyph, place, sent, of },
      ...{ held: null, heldPlace: NOWHERE, end: null, endPlace: NOWHERE, share: 1, lost: false },
      arrives: null,
      stalls: NEVER,
    };
    this.lines.push(line);
    this.#messages.set(id, line);
    this.#open.set(id, line);
  }

  #arrive(row: TraceRow, place: number): void {
    const line = this.#messages.get(row.message);
    if (!line) return;
    if (row.type === "held") {
      line.held = row.time;
      line.heldPlace = place;
      return;
    }
    line.end = row.time;
    line.endPlace = place;
    line.lost = row.type === "drop";
    line.share = row.type === "drop" ? (row.at ?? 1) : 1;
    this.#open.delete(line.id);
    if (line.end - line.sent > LONG) this.#long.push(line);
  }

  #turn(track: Track, row: TraceRow, place: number): void {
    const { bands } = track;
    const last = bands.at(-1);
    const { time } = row;
    if (row.type === "stateName") {
      const { from, to } = row.stateName ?? { from: "", to: "" };
      // The earlier rows have been discarded, but this transition tells us which state they led to.
      if (!last && from !== "") bands.push(this.#band(track, place, 0, "up", from));
      bands.push(this.#band(track, place, time, last?.status === "paused" ? "paused" : "up", to));
    } else {
      const status = STATUS[row.type as keyof typeof STATUS];
      const stateName =
        row.type === "crash" || row.type === "restart" ? "" : (last?.stateName ?? "");
      bands.push(this.#band(track, place, time, status, stateName));
    }
  }

  #band(
    track: Track,
    place: number,
    time: number,
    status: Band["status"],
    stateName: string,
  ): Band {
    return {
      place,
      time,
      status,
      stateName,
      name: nameOf(stateName),
      tone: this.#toneOf(track.kind, stateName),
    };
  }

  /** Returns a state's tone, or that of its nearest ancestor with one. For parallel regions, the first with a tone wins. */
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

const MARKED: ReadonlySet<TraceRow["type"]> = new Set([
  ...(["timer", "crash", "restart", "pause", "resume", "error", "remark"] as const),
]);

/**
 * Closes the span that a return belongs to. A recording's return names its call, and other clients finish in call
 * order.
 */
function answer(track: Track, row: TraceRow, place: number): void {
  const span =
    track.spans.findLast((candidate) => candidate.call === row.cause && candidate.end === null) ??
    track.spans.findLast(
      (candidate, i, all) => candidate.end === null && (i === 0 || all[i - 1]!.end !== null),
    );
  if (!span) return;
  span.end = row.time;
  span.endPlace = place;
  span.outcome = row.outcome ?? "unknown";
}

const STATUS = { crash: "crashed", restart: "up", pause: "paused", resume: "up" } as const;

function nameOf(stateName: string): string {
  return stateName
    .split("+")
    .map((region) => region.slice(region.lastIndexOf(".") + 1))
    .join("+");
}

/** Truncates a list at the first item for which `beyond` is true. */
function cut<T>(list: T[], beyond: (item: T) => boolean): void {
  list.length = firstFrom(list.length, (at) => beyond(list[at]!));
}

/** Binary searches for the first index at which the condition is true. It must also be true at all later indexes. */
export function firstFrom(length: number, holds: (at: number) => boolean): number {
  let low = 0;
  let high = length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (holds(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}
