import { expect, test } from "vitest";
import { emptyRun } from "../../../store/run.ts";
import type { TraceRow } from "../../../../worker/messages/frame.ts";
import { placeLabels } from "./spacetime-labels.ts";
import { layOutSpacetime } from "./spacetime-layout.ts";
import { answers, spacetime } from "./spacetime.ts";

const manifest = { nodes: ["p", "q", "r"].map((id) => ({ id })) };
const staged = { places: null, light: null, span: { from: 0, to: 400 } };

/** p multicasts at 100, and q receives the message and replies at 200. p's message to r is still in flight. */
const ROWS: readonly Partial<TraceRow>[] = [
  { type: "send", time: 100, node: "p", peer: "q", message: 1, mark: "1" },
  { type: "send", time: 100, node: "p", peer: "r", message: 2, mark: "1" },
  { type: "deliver", time: 200, node: "q", peer: "p", message: 1 },
  { type: "log", time: 200, node: "q", mark: "2" },
  { type: "send", time: 200, node: "q", peer: "p", message: 3, mark: "3" },
];

function runOf(rows: readonly Partial<TraceRow>[]) {
  const played = { ...emptyRun(), time: 250, event: rows.length };
  played.rows.replace(
    1,
    rows.map((row, i) => ({ message: 0, label: "", ...row, id: i + 1 }) as TraceRow),
  );
  return played;
}

const run = runOf(ROWS);
const figure = spacetime(run, manifest, staged);

test("a multicast is one event, but a receive and its reply are two", () => {
  expect(figure.events.map(({ node, at, mark }) => `${node} ${at} ${mark}`)).toEqual([
    "p 100 1",
    "q 200 2",
    "q 200 3",
  ]);
  expect(figure.messages.map(({ sending, receipt }) => [sending, receipt])).toEqual([
    [0, 1],
    [0, null],
    [2, null],
  ]);
});

test("simultaneous events are drawn side by side", () => {
  const { events } = layOutSpacetime(figure, run.time, 800, 20);
  expect(events[2]!.x).toBeGreaterThan(events[1]!.x);
});

test("a run that idles after its last event doesn't squeeze the events together", () => {
  const idle = layOutSpacetime(figure, 100_000, 800, 20);
  expect(idle.events).toEqual(layOutSpacetime(figure, run.time, 800, 20).events);
  expect(idle.lines[0]!.right).toBeLessThan(800);
});

test("the diagram fits the available height and leaves room for display names", () => {
  const options = { maxHeight: 150, nameOf: () => "Quinn" };
  const { height, lines } = layOutSpacetime(figure, run.time, 370, 14, options);
  expect(height).toBe(150);
  expect(lines[0]!.left).toBeGreaterThan(40);
});

test("a crowded line drops labels instead of overlapping them or leaving the figure", () => {
  const rows = Array.from({ length: 12 }, (_, i): Partial<TraceRow> => {
    return { type: "log", time: 20 * i, node: "p", mark: `(${i},0,0)` };
  });
  const { events } = layOutSpacetime(spacetime(runOf(rows), manifest, staged), 250, 370, 14);
  const xs = events.filter(({ labeled }) => labeled).map(({ x }) => x);
  expect(xs.length).toBeGreaterThan(2);
  for (const [i, x] of xs.slice(1).entries()) expect(x - xs[i]!).toBeGreaterThan(55);
  expect(events.every(({ x }) => x > 0 && x < 370)).toBe(true);
});

test("markers leave from the recording event, and the cut joins the processes that have recorded", () => {
  const rows: readonly Partial<TraceRow>[] = [
    { type: "log", time: 100, node: "p", mark: "records 5", cut: true },
    { type: "send", time: 100, node: "p", peer: "q", message: 1, control: true },
    { type: "deliver", time: 200, node: "q", peer: "p", message: 1 },
    { type: "log", time: 200, node: "q", mark: "records 7", cut: true },
  ];
  const snapshot = spacetime(runOf(rows), manifest, staged);
  expect(snapshot.events.map(({ mark }) => mark)).toEqual(["records 5", "records 7"]);
  expect(snapshot.messages).toMatchObject([{ sending: 0, receipt: 1, control: true }]);
  const { cut, past, height } = layOutSpacetime(snapshot, 250, 800, 20);
  // The cut spans the rows of p and q, but r hasn't recorded.
  expect(cut).toMatch(new RegExp(`^M[\\d.]+ 0(L[\\d. ]+){2}V${(2 * height) / 3}$`));
  expect(past.replaceAll(/[\d. ]/g, "")).toBe("MHLLVHZ");
  expect(layOutSpacetime(figure, 250, 800, 20).cut).toBe("");
});

test("the answers keep each event’s letter beside its timestamp", () => {
  const rows = [{ type: "log", time: 100, node: "p", mark: "1" }] as const;
  expect(answers(runOf(rows), manifest, staged).events).toMatchObject([{ mark: "a: 1" }]);
});

test("labels move out of the way of arrows", () => {
  const rows: readonly Partial<TraceRow>[] = [
    { type: "send", time: 0, node: "p", peer: "r", message: 1, label: "slow" },
    { type: "log", time: 160, node: "q", mark: "(0,1,0)" },
    { type: "deliver", time: 400, node: "r", peer: "p", message: 1 },
  ];
  const crossed = spacetime(runOf(rows), manifest, staged);
  const layout = layOutSpacetime(crossed, 400, 800, 20);
  const labels = placeLabels(crossed, layout, 800, 20);
  expect(labels.map(({ text }) => text)).toEqual(["(0,1,0)", "slow"]);
  const { start, end } = layout.messages[0]!;
  const arrow = Array.from({ length: 400 }, (_, i) => ({
    x: start.x + ((end.x - start.x) * i) / 400,
    y: start.y + ((end.y - start.y) * i) / 400,
  }));
  for (const { box, text } of labels) {
    const inside = arrow.filter(
      ({ x, y }) => x > box.x && x < box.x + box.width && y > box.y && y < box.y + box.height,
    );
    expect(inside, text).toEqual([]);
  }
});

test("a label with arrows on both sides moves sideways", () => {
  const rows: readonly Partial<TraceRow>[] = [
    { type: "send", time: 0, node: "q", peer: "p", message: 1, mark: "(0,1,0)" },
    { type: "send", time: 160, node: "q", peer: "r", message: 2, mark: "(0,2,0)" },
    { type: "deliver", time: 200, node: "r", peer: "q", message: 2 },
    { type: "deliver", time: 400, node: "p", peer: "q", message: 1 },
  ];
  const crowded = spacetime(runOf(rows), manifest, staged);
  const layout = layOutSpacetime(crowded, 400, 370, 14, { maxHeight: 140 });
  const { box } = placeLabels(crowded, layout, 370, 14)[1]!;
  const dot = layout.events[1]!;
  expect(box.y).toBeGreaterThan(dot.y);
  expect(box.x + box.width / 2).toBeLessThan(dot.x - 14);
});

test("a downtime that ended before the range isn't drawn", () => {
  const down = [
    { from: 10, to: 50 },
    { from: 80, to: 150 },
  ];
  const processes = figure.processes.map(({ id }) => ({ id, down }));
  const { lines } = layOutSpacetime({ ...figure, processes, from: 100 }, run.time, 800, 20);
  expect(lines[0]!.downs.map(([start]) => start)).toEqual([lines[0]!.left]);
});
