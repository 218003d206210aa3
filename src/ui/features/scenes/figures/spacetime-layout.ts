/** Computes the layout of a space-time figure, in pixels. Past events keep their positions as the run continues. */
import type { Spacetime } from "../../../../worker/messages/frame.ts";

interface Point {
  readonly x: number;
  readonly y: number;
}

export interface SpacetimeLayout {
  readonly height: number;
  /**
   * The horizontal line for each process: its y-coordinate, its left end, its right end so far, and the ranges where
   * the process was down.
   */
  readonly lines: readonly {
    readonly y: number;
    readonly left: number;
    readonly right: number;
    readonly downs: readonly (readonly [from: number, to: number])[];
  }[];
  /** Each event's dot, which side of the line its label is on, and whether the label has room. */
  readonly events: readonly (Point & { readonly above: boolean; readonly labeled: boolean })[];
  /** Each message's full path, even if the message hasn't arrived yet. */
  readonly messages: readonly { readonly start: Point; readonly end: Point }[];
  /**
   * The SVG path of a distributed snapshot's cut. It passes just to the right of the points at which the processes
   * recorded their state, and continues past their lines so that it doesn't look like a message.
   */
  readonly cut: string;
  /** The SVG path of the area to the left of the cut, which holds the events in the snapshot. */
  readonly past: string;
}

/** A character's width, in ems. */
const CHARACTER = 0.56;
/** The row heights, in ems, that have room for labels on both sides of a line, for labels above it, and for a name. */
const ROW = { twoSides: 3.1, oneSide: 1.8, least: 1.15 };
/** How far an event may move from its true time to make room for its label, in ems. */
const MAX_SHIFT = 7;

/** Estimates the width of a text whose font size is `em`. */
export function textWidth(text: string, em: number): number {
  return text.length * CHARACTER * em;
}

interface LayoutOptions {
  /** The height available, in pixels. The rows move closer together to fit in it. */
  readonly maxHeight?: number;
  /** Returns a process's display name. */
  readonly nameOf?: (id: string) => string;
}

/** Lays out the figure at time `now`, in simulated µs. All distances are relative to `em`, the font size in pixels. */
export function layOutSpacetime(
  figure: Spacetime,
  now: number,
  width: number,
  em: number,
  { maxHeight = Infinity, nameOf = (id) => id }: LayoutOptions = {},
): SpacetimeLayout {
  const { processes, events, messages, from, to } = figure;
  const wide = (text = ""): number => textWidth(text, em);
  const usualRow = (processes.length > 4 ? 3.6 : 5.6) * em;
  const row = Math.max(ROW.least * em, Math.min(usualRow, maxHeight / processes.length));
  const twoSides = row >= ROW.twoSides * em;
  const hasLabels = row >= ROW.oneSide * em;
  const left = Math.max(...processes.map(({ id }) => wide(nameOf(id)))) + 1.4 * em;
  // A wide figure keeps its events clear of the word “time” at the right end.
  const margin = (width > 30 * em ? 2.6 : 1.6) * em;
  const right = width - margin - Math.max(0, ...events.map(({ mark }) => wide(mark) / 2));
  // An exercise can run past the end of the scene. The range follows it only for as long as something happens.
  const latest = Math.max(
    ...events.map(({ at }) => at),
    ...messages.map(({ arrives }) => arrives),
    ...processes.flatMap(({ down }) => down.map((downtime) => downtime.to ?? downtime.from)),
  );
  const end = Math.max(to, Math.min(now, latest));
  const x = (time: number): number => left + ((time - from) / (end - from)) * (right - left);
  const present = Math.min(x(now), width - em);
  const level = (id: string): number => processes.findIndex((process) => process.id === id);
  const y = (id: string): number => (level(id) + (hasLabels && !twoSides ? 0.8 : 0.5)) * row;

  const placed: { x: number; y: number; above: boolean; labeled: boolean }[] = [];
  const half = (i: number): number => (placed[i]!.labeled ? wide(events[i]!.mark) / 2 : 0);
  /** Returns how far event `j` must be to the right of the earlier event `i`. */
  const apart = (i: number, j: number): number => {
    if (events[i]!.node !== events[j]!.node) return 0.6 * em;
    const collide = placed[i]!.above === placed[j]!.above && half(i) > 0 && half(j) > 0;
    return Math.max(0.8 * em, collide ? half(i) + half(j) + em / 2 : 0);
  };
  /** For each event, the events that must stay to its left: its send, and its neighbors on the line. */
  const earlier = events.map(({ node, at }, i) => {
    const own = messages.filter(({ sending, receipt }) => sending === i || receipt === i);
    const peers = own.map((message) => (message.sending === i ? message.to : message.from));
    // Put the event's label above or below the line, whichever side has no message arrow.
    const above = !twoSides || peers.some((id) => level(id) > level(node)) || peers.length === 0;
    const event = { x: x(at), y: y(node), above, labeled: hasLabels };
    const before = [
      placed.findLastIndex((other) => other.y === event.y),
      placed.findLastIndex((other, j) => other.y === event.y && other.above === above && half(j)),
      ...own.filter(({ receipt }) => receipt === i).map(({ sending }) => sending),
    ].filter((j) => j >= 0);
    placed.push(event);
    const firstFree = (): number =>
      Math.max(x(at), left - em / 2 + half(i), ...before.map((j) => placed[j]!.x + apart(j, i)));
    // A crowded line gives up labels, because moving events too far would misstate when they happened.
    const limit = x(at) + MAX_SHIFT * em;
    if (firstFree() > limit) event.labeled = false;
    event.x = Math.min(firstFree(), limit);
    return before;
  });
  // Keep every event inside the right edge of the figure, and push earlier events left to make room.
  for (let i = placed.length - 1; i >= 0; i--) {
    const event = placed[i]!;
    if (event.x < left - em / 2 + half(i) - 1) event.labeled = false;
    event.x = Math.max(left, Math.min(event.x, width - Math.max(half(i), em / 2)));
    for (const j of earlier[i]!) placed[j]!.x = Math.min(placed[j]!.x, event.x - apart(j, i));
  }

  const crossings = processes.map(
    ({ id }) => placed[events.findLastIndex(({ node, cut }) => node === id && cut)],
  );
  const pieces = crossings.flatMap((at, i) => {
    if (!at) return [];
    const edge = at.x + 0.45 * em;
    // Draw the snapshot's cut with straight lines. A curve could bulge across a message arrow and wrongly suggest that
    // the message crosses the cut.
    const [isFirst, isLast] = [!crossings[i - 1], !crossings[i + 1]];
    const line = `L${edge} ${at.y}${isLast ? `V${(i + 1) * row}` : ""}`;
    return {
      cut: `${isFirst ? `M${edge} ${i * row}` : ""}${line}`,
      past: `${isFirst ? `M${left} ${i * row}H${edge}` : ""}${line}${isLast ? `H${left}Z` : ""}`,
    };
  });

  return {
    cut: pieces.map(({ cut }) => cut).join(""),
    past: pieces.map(({ past }) => past).join(""),
    height: processes.length * row,
    lines: processes.map(({ id, down }) => ({
      y: y(id),
      left,
      right: Math.max(
        present,
        ...placed.filter((_, i) => events[i]!.node === id).map((event) => event.x),
      ),
      // The lab's range slides, so a downtime can be over before the range starts.
      downs: down
        .filter((downtime) => (downtime.to ?? now) > from)
        .map(
          (downtime) =>
            [x(Math.max(from, downtime.from)), Math.min(present, x(downtime.to ?? now))] as const,
        ),
    })),
    events: placed,
    messages: messages.map(({ sending, receipt, to: receiver, arrives }) => ({
      start: placed[sending]!,
      end: receipt === null ? { x: x(arrives), y: y(receiver) } : placed[receipt]!,
    })),
  };
}
