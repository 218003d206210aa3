/**
 * Tests the lies that the user chooses: what gets sent, what gets rejected, and that one liar can’t split four
 * generals.
 */
import { expect, test } from "vitest";
import type { LessonScenario } from "#sdk";
import { rejectionReason } from "../../sim/rejection.ts";
import { formatEvent } from "../../sdk/view/run-text.ts";
import type { Run } from "../../sim/run.ts";
import { formatStep } from "../../sim/script-text.ts";
import { parseActions } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const read = (line: string) => parseActions(line, scriptSchemaOf(scenario), 0)[0]!;

const sentBy = (run: Run<LessonScenario>, node: string) =>
  run
    .events(1, run.trace.last)
    .filter((event) => event.type === "send" && event.node === node)
    .map((event) => formatEvent(event, run.scenario).replace(/ \(m.*/, ""));

test("each receiver is told its own lie, and the others the truth", () => {
  const lies = "lie g0>g1 order retreat; lie g0>g2 order nothing";
  expect(sentBy(play(scenario, `set order attack; ${lies}`, 1.1), "g0")).toEqual([
    "g0 → g1  “retreat”",
    "g0 → g3  “attack”",
  ]);
});

test("a lie about one round leaves the other alone", () => {
  const lines = "set generals 7; set m 2; set order attack; lie g6>g1 second-report retreat";
  const [report, ...second] = sentBy(play(scenario, lines, 3), "g6").filter((line) =>
    line.startsWith("g6 → g1"),
  );
  expect(report).toContain("attack");
  expect(second.map((line) => line.includes("retreat"))).toEqual([true, true, true, true]);
});

test.each(["lie g0>g1 order truth", "traitor g0 honest"])(
  "“%s” ends a lie without changing the past",
  (end) => {
    const run = play(scenario, `lie g0>g1 order retreat; at 2s ${end}`, 3);
    expect(run.world.node("g0")).toMatchObject({ traitor: null, lies: [] });
    run.seek(1);
    expect(rejectionReason(run.world, read("lie g0>g1 order retreat").what, scenario)).toBe(
      "g0 is already telling g1 that",
    );
  },
);

test("a lie is printed as it was read", () => {
  const line = "at 2s lie g3>g1 report nothing";
  expect(formatStep(read(line))).toBe(line);
});

test.each([
  ["lie g0-g1 order attack", "a lie needs a direction; write g0>g1"],
  ["lie g0>g1 attack", "invalid “lie”; write lie g0>g1 order retreat"],
  ["lie g0>g1 ordre attack", "there is no topic “ordre”; did you mean “order”?"],
  ["lie g0>g1 order atack", "there is no lie about “order” called “atack”; did you mean “attack”?"],
  [
    "lie g2>g1 order attack",
    "g2 doesn’t send “order” to g1; it can lie about: report, second-report",
  ],
  ["lie g1>g0 report attack", "g1 sends g0 nothing that it can lie about"],
])("“%s” is rejected", (line, why) => {
  expect(() => read(line)).toThrow(why);
});

test("four generals tolerate every lie that one traitor can tell", () => {
  const claims = ["attack", "retreat", "nothing"];
  const all = (ways: readonly string[]): string[] =>
    ways.reduce(
      (scripts, way) => scripts.flatMap((lines) => claims.map((c) => `${lines}; lie ${way} ${c}`)),
      ["set order attack", "set order retreat"],
    );
  for (const lines of [
    ...all(["g0>g1 order", "g0>g2 order", "g0>g3 order"]),
    ...all(["g3>g1 report", "g3>g2 report"]),
  ])
    expect(
      play(scenario, lines, 4).world.results.map(({ verdict }) => verdict),
      lines,
    ).toEqual(["holds", lines.includes("lie g0") ? "not-checked" : "holds"]);
});
