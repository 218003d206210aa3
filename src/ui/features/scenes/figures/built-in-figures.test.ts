import { expect, test } from "vitest";
import { emptyRun, type Run } from "../../../store/run.ts";
import type { Timelines, TraceRow } from "../../../../worker/messages/frame.ts";
import type { Manifest } from "../../../../worker/messages/manifest.ts";
import { getFigure } from "./built-in-figures.ts";

const manifest = { nodes: [{ id: "c1", kind: "client" }] } as unknown as Manifest;
const view = { places: null, light: null, span: { from: 0, to: 400 } };
const CALL = { type: "call", label: "requests read" } as const;
const ANSWER = { type: "return", label: "read Park", outcome: "ok", op: 1 } as const;

/** Returns the text and color of each request in the timeline of a run with these rows. */
function spansOf(rows: readonly Partial<TraceRow>[], more: Partial<Run> = {}) {
  const run = { ...emptyRun(), time: 400, event: rows.length, ...more };
  run.rows.replace(
    1,
    rows.map((row, i) => ({ node: "c1", time: 10 * (i + 1), ...row, id: i + 1 }) as TraceRow),
  );
  const { lines } = getFigure("operations", run, manifest, view) as Timelines;
  return lines[0]!.spans.map(({ text, tone }) => `${text}: ${tone}`);
}

test("the request timeline marks a stale read, and only that one", () => {
  const stale = { type: "remark", label: "stale" } as const;
  expect(spansOf([CALL, ANSWER, CALL, { ...ANSWER, op: 2 }, stale, CALL])).toEqual([
    "read Park: client",
    "read Park (stale): leader",
    "read: client",
  ]);
});

test("the request timeline doesn't show a partial, useless, or wrong answer as a success", () => {
  expect(spansOf([CALL, { ...ANSWER, service: "degraded" }])).toEqual(["read Park: leader"]);
  expect(spansOf([CALL, { ...ANSWER, service: "failed" }])).toEqual(["read Park: traitor"]);
  const wrongAnswers = [{ client: "c1", op: 1, note: "lost" }];
  const lost = {
    id: "lost",
    label: "Lost",
    value: 1,
    unit: "",
    tone: "bad",
    wrongAnswers,
  } as const;
  expect(spansOf([CALL, ANSWER], { metricValues: [lost] })).toEqual(["read Park (lost): traitor"]);
});

test("the request timeline names an operation as its message does", () => {
  const call = { ...CALL, label: "requests read x" };
  const sent = { type: "send", messageType: "ClientRequest", label: "read day" } as const;
  expect(spansOf([call, sent, { ...ANSWER, label: "read x = Sun" }, call, sent])).toEqual([
    "read day = Sun: client",
    "read day: client",
  ]);
});

test("a timeline grows when the run goes past the end of its scene", () => {
  const endAt = (time: number) =>
    (getFigure("operations", { ...emptyRun(), time }, manifest, view) as Timelines).to;
  expect([endAt(100), endAt(900)]).toEqual([400, 900]);
});
