/** Where the parts of a space–time diagram stand, in pixels. What has happened keeps its place while the run goes on. */
import type { Spacetime } from "../../../../worker/messages/frame.ts";

interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Places {
  readonly height: number;
  /** Each process's line: its height, where it begins and how far time has come; and the stretches in which it was down. */
  readonly lines: readonly {
    readonly y: number;
    readonly left: number;
    readonly right: number;
    readonly downs: readonly (readonly [from: number, to: number])[];
  }[];
  readonly events: readonly (Point & { readonly above: boolean })[];
  /** Each message's whole way; it may not have come to its end. */
  readonly messages: readonly { readonly start: Point; readonly end: Point }[];
  /** The cut as an SVG path: across the line of each process that has recorded, and on to the next one if that has, too. */
  readonly cut: string;
}

/** A character's width, in ems. */
const CHARACTER = 0.56;

/** `em`: the size of the type, which all distances go by. */
export function placesOf(figure: Spacetime, now: number, width: number, em: number): Places {
  const { processes, events, messages, from, to } = figure;
  const wide = (text = ""): number => text.length * CHARACTER * em;
  const row = (processes.length > 4 ? 3.6 : 5.6) * em;
  const left = Math.max(...processes.map(({ id }) => wide(id))) + em;
  const right = width - 1.6 * em - Math.max(0, ...events.map(({ mark }) => wide(mark) / 2));
  // One's own turn goes on after the scene's end.
  const end = Math.max(to, now);
  const x = (time: number): number => left + ((time - from) / (end - from)) * (right - left);
  const level = (id: string): number => processes.findIndex((process) => process.id === id);
  const y = (id: string): number => (level(id) + 0.5) * row;

  const placed: { x: number; y: number; above: boolean }[] = [];
  /** How far apart two dots on one line must be, so that what stands at them can be read. */
  const apart = (i: number, j: number): number =>
    placed[i]!.above === placed[j]!.above
      ? (wide(events[i]!.mark) + wide(events[j]!.mark)) / 2 + em / 2
      : em;
  const neighbors: (readonly [number, number])[] = [];
  events.forEach(({ node, at }, i) => {
    const peers = messages.flatMap((message) =>
      message.sending === i ? [message.to] : message.receipt === i ? [message.from] : [],
    );
    // A mark stands where no arrow comes or goes.
    const above = peers.some((id) => level(id) > level(node)) || peers.length === 0;
    placed.push({ x: x(at), y: y(node), above });
    const last = events.findLastIndex((event, j) => j < i && event.node === node);
    if (last < 0) return;
    neighbors.push([last, i]);
    placed[i]!.x = Math.max(x(at), placed[last]!.x + apart(last, i));
  });
  // Where there is no more room at the end, those before it move closer.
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
    // Straight from dot to dot: a curve would cross arrows that begin and end on the same side.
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
      downs: down.map((turn) => [x(Math.max(from, turn.from)), x(turn.to ?? now)] as const),
    })),
    events: placed,
    messages: messages.map(({ sending, receipt, to: reader, arrives }) => ({
      start: placed[sending]!,
      end: receipt === null ? { x: x(arrives), y: y(reader) } : placed[receipt]!,
    })),
  };
}
