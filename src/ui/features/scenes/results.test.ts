import { expect, test } from "vitest";
import type { TraceRow } from "../../../worker/messages/frame.ts";
import { emptyRun, type Run } from "../../store/run.ts";
import { measure } from "./results.ts";

/** Returns a run whose playhead is at `event`. Request number n begins at n µs. */
function runAt(
  event: number,
  requests = ["order fail", "order ok", "browse fail", "order unknown"],
): Run {
  const rows = requests.map((label, i) => {
    const outcome = label.split(" ")[1];
    return { id: i + 1, began: i + 1, time: 9, type: "return", label, outcome } as TraceRow;
  });
  const run = { ...emptyRun(), event };
  run.rows.replace(0, rows);
  return run;
}

test("a count includes only matching requests between the scene's start and the playhead", () => {
  const countAt = (event: number) =>
    measure({ label: "orders", type: "count", of: "order" }, runAt(event), 2, "student");
  expect(countAt(1)).toBeNull();
  expect(countAt(3)).toEqual({ text: "1 of 1 orders succeeded", tone: "good" });
  expect(countAt(4)).toEqual({ text: "1 of 2 orders failed", tone: "bad" });
});

test("a count isn't green while a matching request is overdue", () => {
  const countWith = (operation: string, overdue: number) => {
    const run = {
      ...runAt(2, ["order ok"]),
      nodes: new Map([["c1", { waitingSince: [5], overdue }]]),
    };
    run.rows.replace(2, [{ id: 2, time: 5, type: "call", node: "c1", operation } as TraceRow]);
    const source = { label: "orders", type: "count", of: "order" } as const;
    return measure(source, run as unknown as Run, 0, "student");
  };
  expect(countWith("order", 1)).toEqual({ text: "1 of 2 orders stuck", tone: "plain" });
  expect(countWith("order", 0)).toMatchObject({ tone: "good" });
  expect(countWith("browse", 1)).toMatchObject({ tone: "good" });
});

test("a rare failure is reported, but not in red", () => {
  const run = runAt(100, ["order fail", ...Array<string>(99).fill("order ok")]);
  expect(measure({ label: "orders", type: "count", of: "order" }, run, 0, "student")).toEqual({
    text: "1 of 100 orders failed",
    tone: "plain",
  });
});

test("an answer that the user's bubble shows as wrong isn't green", () => {
  const read = (latest: object) => {
    const run = { ...emptyRun(), event: 1, nodes: new Map([["c1", { outcomes: { latest } }]]) };
    const row = {
      id: 1,
      time: 9,
      type: "return",
      node: "c1",
      label: "read x = Rome",
      outcome: "ok",
    };
    run.rows.replace(0, [row as TraceRow]);
    return measure(
      { label: "Read", type: "outcome", of: "c1" },
      run as unknown as Run,
      0,
      "student",
    );
  };
  expect(read({ service: "served" })).toEqual({ text: "Read: Rome", tone: "good" });
  expect(read({ service: "degraded", note: "deleted" })).toEqual({
    text: "Read: Rome (deleted)",
    tone: "bad",
  });
});

test("a metric without recent data doesn't look healthy", () => {
  const metric = { id: "up", label: "", value: 100, unit: "%", tone: "good" } as const;
  const read = (stale: boolean) =>
    measure(
      { label: "Served", type: "metric", of: "up" },
      { ...emptyRun(), metricValues: [{ ...metric, stale }] },
      0,
      "student",
    );
  expect(read(false)).toEqual({ text: "Served: 100%", tone: "good" });
  expect(read(true)).toEqual({ text: "Served: 100% (no recent data)", tone: "plain" });
});
