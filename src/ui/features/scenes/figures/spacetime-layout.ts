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
  readonly events: readonly (Point & { readonly above: boolean })[];
  /** Each message's full path, even if the message hasn't arrived yet. */
  readonly messages: readonly { readonly start: Point; readonly end: Point }[];
  /**
   * The SVG path of a distributed snapshot's cut. It connects the points at which the processes recorded their state.
   */
  readonly cut: string;
}

/** A character's width, in ems. */
const CHARACTER = 0.56;

/** Lays out the figure at time `now`, in simulated µs. All distances are relative to `em`, the font size in pixels. */
export function layOutSpacetime(
  figure: Spacetime,
  now: number,
  width: number,
  em: number,
): SpacetimeLayout {
  const { processes, events, messages, from, to } = figure;
  const wide = (text = ""): number => text.length * CHARACTER * em;
  const row = (processes.length > 4 ? 3.6 : 5.6) * em;
  const left = Math.max(...processes.map(({ id }) => wide(id))) + em;
  const right = width - 1.6 * em - Math.max(0, ...events.map(({ mark }) => wide(mark) / 2));
  // An exercise can run past the end of the scene.
  const end = Math.max(to, now);
  const x = (time: number): number => left + ((time - from) / (end - from)) * (right - left);
  const level = (id: string): number => processes.findIndex((process) => process.id === id);
  const y = (id: string): number => (level(id) + 0.5) * row;

  const placed: { x: number; y: number; above: boolean }[] = [];
  /** Returns how far apart events `i` and `j` must be on a process's line so that their labels don't overlap. */
  const apart = (i: number, j: number): number =>
    placed[i]!.above === placed[j]!.above
      ? (wide(events[i]!.mark) + wide(events[j]!.mark)) / 2 + em / 2
      : em;
  const neighbors: (readonly [number, number])[] = [];
  events.forEach(({ node, at }, i) => {
    const peers = messages.flatMap((message) =>
      message.sending === i ? [message.to] : message.receipt === i ? [message.from] : [],
    );
    // Put the event's label above or below the line, whichever side has no message arrow.
    const above = peers.some((id) => level(id) > level(node)) || peers.length === 0;
    placed.push({ x: x(at), y: y(node), above });
    const last = events.findLastIndex((event, j) => j < i && event.node === node);
    if (last < 0) return;
    neighbors.push([last, i]);
    placed[i]!.x = Math.max(x(at), placed[last]!.x + apart(last, i));
  });
  // Keep every event inside the right edge of the figure, and push earlier events left to make room.
  placed.forEach((event, i) => {
    event.x = Math.min(event.x, width - wide(events[i]!.mark) / 2);
  });
  for (const [i, j] of neighbors.toReversed())
    placed[i]!.x = Math.min(placed[i]!.x, placed[j]!.x - apart(i, j));

  const crossings = processes.map(
    ({ id }) => placed[events.findLastIndex(({ node, cut }) => node === id && cut)],
  );
  const cut = crossings.flatMap((at, i) => {
    if (!at) return [];
    // Draw the snapshot's cut with straight lines. A curve could bulge across a message arrow and wrongly suggest that
    // the message crosses the cut.
    const reach = crossings[i - 1] ? "" : `M${at.x} ${at.y - em / 2}`;
    return [`${reach}L${at.x} ${at.y}${crossings[i + 1] ? "" : `v${em / 2}`}`];
  });

  return {
    cut: cut.join(""),
    height: processes.length * row,
    lines: processes.map(({ id, down }) => ({
      y: y(id),
      left,
      right: Math.max(
        x(now),
        ...placed.filter((_, i) => events[i]!.node === id).map((event) => event.x),
      ),
      downs: down.map(
        (downtime) => [x(Math.max(from, downtime.from)), x(downtime.to ?? now)] as const,
      ),
    })),
    events: placed,
    messages: messages.map(({ sending, receipt, to: receiver, arrives }) => ({
      start: placed[sending]!,
      end: receipt === null ? { x: x(arrives), y: y(receiver) } : placed[receipt]!,
    })),
  };
}
