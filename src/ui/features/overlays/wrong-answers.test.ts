import { expect, test } from "vitest";
import type { NodeFrame } from "../../../worker/messages/frame.ts";
import { emptyRun, type Run } from "../../store/run.ts";
import { withWrongAnswers, wrongAnswersIn } from "./wrong-answers.ts";

const lost = (op: number, client = "c1") => ({ client, op, note: "lost" });
const alice: NodeFrame = {
  id: "c1",
  status: "up",
  stateName: "idle",
  view: { role: "client", tone: "plain", shape: "circle", fields: [], cells: [] },
  timers: [],
  annotation: null,
  slow: 0,
  traitor: null,
  clock: { local: 0, since: 0, rate: 1_000_000 },
  outcomes: {
    latest: { service: "served", text: "Saved: Oslo" },
    recent: ["served", "degraded", "served"],
    ops: [1, 2, 3],
  },
};
const marked = (...wrong: ReturnType<typeof lost>[]) =>
  withWrongAnswers(new Map([["c1", alice]]), wrong).get("c1")!;

test("a lost write turns the user's latest answer into a failure", () => {
  expect(marked(lost(3)).outcomes).toMatchObject({
    latest: { service: "failed", text: "Saved: Oslo", note: "lost" },
    recent: ["served", "degraded", "failed"],
  });
  expect(marked(lost(3))).toBe(marked(lost(3)));
});

test("an earlier lost write changes only its own mark", () => {
  expect(marked(lost(1)).outcomes).toMatchObject({
    latest: { service: "served" },
    recent: ["failed", "degraded", "served"],
  });
});

test("a degraded answer and another client's loss change nothing", () => {
  expect(marked(lost(2), lost(3, "c2"))).toBe(alice);
});

test("a lesson shows the wrong answers of flagged invariants, and the lab shows all of them", () => {
  const run: Run = {
    ...emptyRun(),
    verdicts: [
      { id: "durable", guaranteed: true, result: { verdict: "violated", wrongAnswers: [lost(1)] } },
    ],
    metricValues: [
      { id: "lost", label: "", value: 1, unit: "", tone: "bad", wrongAnswers: [lost(2)] },
    ],
  };
  expect(wrongAnswersIn(run, [])).toEqual([lost(2)]);
  expect(wrongAnswersIn(run, ["durable"])).toEqual([lost(1), lost(2)]);
  expect(wrongAnswersIn(run, null)).toEqual([lost(1), lost(2)]);
});
