import { expect, test } from "vitest";
import type { TraceRow } from "../../worker/messages/frame.ts";
import { Rows } from "../store/rows.ts";
import { emptyRun } from "../store/run.ts";
import { trailsSince } from "./trails.ts";

/** Returns the trails after deliveries such as `a>b ask`, which are 100 µs apart unless a time follows the label. */
function trails(deliveries: readonly string[], since = 0, event = deliveries.length): string[] {
  const rows = new Rows();
  rows.replace(
    1,
    deliveries.map((text, i): TraceRow => {
      const [peer, node, label, at] = text.split(/[> ]/) as [string, string, string, string?];
      const id = i + 1;
      const blank = { cause: 0, eli5: "", expert: "", weight: "detail" } as const;
      const time = Number(at ?? 100 * id);
      return { ...blank, id, time, type: "deliver", message: id, node, peer, label };
    }),
  );
  const run = { ...emptyRun(), rows, revision: rows.revision, event };
  return trailsSince(run, since).map(({ from, to, label }) => `${from}>${to} ${label}`);
}

test("only messages that arrived between the start of the beat and the playhead leave a trail", () => {
  expect(trails(["a>b old", "b>c ask", "c>b yes", "b>a later"], 100, 3)).toEqual([
    "b>c ask",
    "c>b yes",
  ]);
});

test("a direction shows its latest message, in order, unless its link has steady traffic", () => {
  expect(trails(["a>b ask", "b>a yes", "a>b commit"])).toEqual(["b>a yes", "a>b commit"]);
  expect(trails(["a>b tick", "a>b tick", "b>a yes", "a>b tick"])).toEqual([]);
});

test("of two messages that arrive together, the first leaves the trail", () => {
  expect(trails(["a>b ack 100", "a>b poll 100"])).toEqual(["a>b ack"]);
});

test("after a decisive event, only the messages that led to it leave a trail", () => {
  const steps = [
    ["send", "a", "b", "award", 1, 0],
    ["send", "c", "a", "bid", 2, 0],
    ["deliver", "a", "c", "bid", 2, 2],
    ["deliver", "b", "a", "award", 1, 1],
    ["log", "b", null, "started", 0, 4],
  ] as const;
  const rows = new Rows();
  rows.replace(
    1,
    steps.map(
      ([type, node, peer, label, message, cause], i) =>
        ({ id: i + 1, time: 100 * (i + 1), type, node, peer, label, message, cause }) as TraceRow,
    ),
  );
  const run = { ...emptyRun(), rows, revision: rows.revision, event: 5 };
  const labels = (decisive?: number) => trailsSince(run, 0, decisive).map(({ label }) => label);
  expect([labels(), labels(5)]).toEqual([["award", "bid"], ["award"]]);
});
