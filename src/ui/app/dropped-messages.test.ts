import { expect, test } from "vitest";
import { emptyRun, type Run } from "../store/run.ts";
import { Rows } from "../store/rows.ts";
import type { NodeFrame, TraceRow } from "../../worker/messages/frame.ts";
import { droppedSince } from "./dropped-messages.ts";

function row(id: number, more: Partial<TraceRow>): TraceRow {
  return {
    ...{ id, time: 100 * id, type: "drop", node: "a", peer: "b", message: id, cause: 0 },
    ...{ label: "ask lost", eli5: "", expert: "", weight: "detail" },
    ...{ glyph: "circle", tone: "plain", at: 0.5 },
    ...more,
  };
}

function runOf(rows: readonly TraceRow[], event = rows.length): Run {
  const kept = new Rows();
  kept.replace(1, rows);
  return { ...emptyRun(), rows: kept, revision: kept.revision, event };
}

const messages = (run: Run, since: number) =>
  droppedSince(run, since).map(({ packet, at }) => [packet.id, at]);

test("returns only the messages dropped between the start of the beat and the playhead", () => {
  const rows = [
    row(1, {}),
    row(2, { at: 0.3 }),
    row(3, { type: "deliver" }),
    row(4, { peer: "c" }),
  ];
  expect(messages(runOf(rows, 3), 100)).toEqual([[2, 0.3]]);
  expect(messages(runOf(rows), 100)).toEqual([
    [2, 0.3],
    [4, 0.5],
  ]);
});

test("the first message lost on a link direction stands for the later ones", () => {
  const rows = ["b", "b", "c", "b"].map((peer, i) => row(i + 1, { peer, messageLabel: `#${i}` }));
  expect(droppedSince(runOf(rows), 0).map(({ packet }) => packet.view.label)).toEqual([
    "Lost: #0 and 2 more",
    "Lost: #2",
  ]);
});

test("a message to a crashed node stops short of it, unless it's one of many or the node is back", () => {
  const nodes = new Map([["b", { status: "crashed" } as NodeFrame]]);
  expect(messages({ ...runOf([row(1, { at: 1 })]), nodes }, 0)).toEqual([[1, 0.72]]);
  expect(messages(runOf([row(1, { at: 1 })]), 0)).toEqual([]);
  const heartbeats = [row(1, { at: 1 }), row(2, { at: 1 }), row(3, { peer: "c" })];
  expect(messages({ ...runOf(heartbeats), nodes }, 0)).toEqual([[3, 0.5]]);
});

test("shows no messages if there are too many", () => {
  const many = Array.from({ length: 7 }, (_, i) => row(i + 1, {}));
  expect(messages(runOf(many), 0)).toEqual([]);
});
