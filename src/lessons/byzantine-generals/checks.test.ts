/** Tests that the checks and metrics claim no more than they know. */
import { expect, test } from "vitest";
import { metricValueOf, play, resultOf } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

test("IC2 isn't checked when the commander is a traitor, but IC1 is", () => {
  const run = play(scenario, "at 0s traitor g0 splits", 4);
  expect(resultOf(run, "ic1").verdict).toBe("holds");
  expect(resultOf(run, "ic2").verdict).toBe("not-checked");
});

test("a crashed lieutenant doesn't make the generals that write to it disloyal", () => {
  const { results } = play(scenario, "at 0.5s crash g3", 4).world;
  expect(results.map(({ verdict }) => verdict)).toEqual(["holds", "holds"]);
});

test("nothing is claimed during a partition", () => {
  const { results } = play(scenario, "set order attack; partition g0 g1 | g2 g3", 4).world;
  expect(results.map(({ verdict }) => verdict)).toEqual(["not-checked", "not-checked"]);
});

test.each([
  ["at 0s traitor g3 inverts", 9],
  ["at 0s traitor g3 silent", null],
  ["at 0.5s crash g3", null],
])("after “%s”, the published count is %s", (line, value) => {
  expect(metricValueOf(play(scenario, line, 4), "messages-published").value).toBe(value);
});

test("ten generals tolerate three traitors with OM(3)", () => {
  const traitors =
    "at 0s traitor g0 splits; at 0s traitor g4 inverts; at 0s traitor g9 lies-to-odd";
  const run = play(scenario, `set generals 10; set m 3; ${traitors}`, 4.7);
  expect(resultOf(run, "ic1").verdict).toBe("holds");
  expect(metricValueOf(run, "messages-per-order").value).toBe(9 + 72 + 504 + 3_024);
});
