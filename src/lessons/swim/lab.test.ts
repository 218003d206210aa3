import { expect, test } from "vitest";
import { metricValueOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const valueAt = (script: string, seconds: number, id: string) =>
  metricValueOf(play(scenario, script, seconds), id).value;

test("a partition gets running players suspected and then dropped, but a crash doesn’t", () => {
  expect(valueAt("at 1s partition n1 n2 n3 n4 | n5 n6 n7 n8", 8, "live-suspects")).toBe(8);
  expect(valueAt("at 1s partition n1 n2 n3 n4 | n5 n6 n7 n8", 22, "live-failed")).toBe(8);
  expect(valueAt("at 1s crash n1", 22, "live-failed")).toBe(0);
});
