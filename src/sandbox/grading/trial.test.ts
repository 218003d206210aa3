import { describe, expect, test } from "vitest";
import { MILLISECOND, SECOND } from "#sdk";
import { Run } from "../../sim/run.ts";
import { describeValue, type Goal } from "../content/goals.ts";
import { scenario } from "../scenario.ts";
import { playTo } from "../testing/play.ts";
import { measureGoals, Trial } from "./trial.ts";

const script = (lines: string) => `scenario sandbox\n${lines.replaceAll("; ", "\n")}`;
const measure = (lines: string, goal: Omit<Goal, "label">, seconds: number) =>
  measureGoals(script(lines), [{ ...goal, label: "" }], seconds * SECOND)[0]!;
const STEADY = "add web users rate=10 shape=even; add api service timing=fixed; wire web api";

describe("a trial", () => {
  test("has the same results as a run of its script, including lines that were added on the way", () => {
    const goals: Goal[] = [
      { measure: "lost-writes", atMost: 0, label: "" },
      { measure: "latency-p50", atMost: 100, label: "" },
    ];
    const trial = new Trial(
      script("add web users writes=100%; add db sql; wire web db; at 1.5s set web.rate 50"),
      goals,
    );
    trial.playTo(1_090 * MILLISECOND);
    expect(trial.isLost).toBe(false);
    trial.act("crash db.1; at 2.5s restart db.1");
    trial.playTo(3 * SECOND);
    const run = new Run(scenario, trial.script);
    const { anomalies, total } = playTo(run, 3);
    const { count, first } = anomalies["lost-writes"];
    const [lost, latency] = trial.results();
    expect(trial.isLost).toBe(true);
    expect(trial.world.counters).toEqual(run.world.counters);
    expect(lost).toMatchObject({
      isMet: false,
      value: count,
      at: first!.time,
      example: first!.text,
    });
    expect(latency!.value! / total.p50!).toBeCloseTo(1, 1);
  });

  test("counts requests that are never answered as errors", () => {
    const lines = `${STEADY} timeout=none; at 1s pause api.1`;
    const result = measure(lines, { measure: "error-rate", atMost: 0.01 }, 5);
    expect(result).toMatchObject({ isMet: false, at: SECOND });
    expect(describeValue(result)).toBe("55% failed");
  });

  test("leaves out the requests before a goal's start", () => {
    const lines = `${STEADY}; set api.failures 100%; at 1s set api.failures 0%`;
    expect(measure(lines, { measure: "error-rate", atMost: 0 }, 2).isMet).toBe(false);
    expect(measure(lines, { measure: "error-rate", atMost: 0, from: SECOND }, 2).isMet).toBe(true);
  });

  test("accepts a quick refusal as an answer, but not a quick timeout or a slow success", () => {
    const goal = { measure: "unanswered", atMost: 0, within: 10 * MILLISECOND } as const;
    expect(measure(`${STEADY}; set api.failures 100%`, goal, 1).value).toBe(0);
    expect(measure(`${STEADY} timeout=1ms`, goal, 1).value).toBe(1);
    expect(measure(STEADY, goal, 1).value).toBe(1);
  });

  test("doesn't meet a latency goal by serving nothing", () => {
    const result = measure(
      `${STEADY}; set api.failures 100%`,
      { measure: "latency-p99", atMost: 99 },
      1,
    );
    expect(result).toMatchObject({ value: null, isMet: false });
  });

  test("counts the messages that are still in a queue as undelivered", () => {
    const lines = "add web users rate=10 shape=even writes=100%; add jobs queue; wire web jobs";
    expect(measure(lines, { measure: "undelivered", atMost: 0 }, 1.05).value).toBe(10);
  });
});
