/** Tests that the checks and metrics claim no more than they know, under faults and with unlisted parameter values. */
import { expect, test } from "vitest";
import { figureOf, metricValueOf, play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const TRANSLATORS = ["a1", "a2", "b1"];
const all = (action: string) => TRANSLATORS.map((id) => `${action} ${id}`).join("; ");

test("the steps and the probabilities take any value", () => {
  const run = play(scenario, "set steps 7; set accuracy 90%; set check 30%", 3);
  expect(metricValueOf(run, "formula").value).toBe(58.8);
  expect(figureOf(run, "steps")).toHaveProperty("rows.1.label", "6–7");
});

test.each([2.2, 2.8])("a job that is lost in a crash at %d s counts as failed", (time) => {
  const script = `set accuracy 100%; latency all 100ms; ${all(`at ${time}s crash`)}; ${all("at 3s restart")}`;
  const run = play(scenario, script, 4.5);
  expect(metricValueOf(run, "right").value).toBe(0);
  expect(metricValueOf(run, "formula")).toMatchObject({
    value: null,
    note: expect.stringContaining("crash"),
  });
});

test("progress needs one bidder before the award, and the contractor after it", () => {
  expect(resultOf(play(scenario, "crash a1; crash b1", 10), "clients-served").verdict).toBe(
    "holds",
  );
  expect(resultOf(play(scenario, all("at 2s crash"), 3), "clients-served").reason).toContain(
    "can’t award it again",
  );
});
