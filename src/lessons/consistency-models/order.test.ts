import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { explainingOrder } from "./order.ts";
import { scenario } from "./scenario.ts";

/** Returns the figure at a time in a scene's run, without its empty cells. */
function pictureOf(name: string, seconds: number) {
  const text = readFileSync(new URL(`runs/${name}.txt`, import.meta.url), "utf8");
  const run = new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
  run.seek(seconds * SECOND);
  const at = run.scenario.metrics.findIndex(({ id }) => id === explainingOrder.id);
  const figure = explainingOrder.figure!(run.world.metrics[at] as never, run.world);
  if (figure?.type !== "table") return null;
  const rows = figure.rows.map(({ cells }) => cells.flatMap((cell) => cell?.text ?? []));
  return { rows, verdict: figure.below ?? figure.title };
}

test("a linearizable store's order matches real time", () => {
  expect(pictureOf("1-one-copy", 2.1)).toEqual({
    rows: [["write x Sat"], ["write x Sun"], ["read x = Sun"]],
    verdict: "This order works and matches real time",
  });
});

test("a stale read comes earlier in the order than in real time", () => {
  expect(pictureOf("2-own-copy", 1.45)).toEqual({
    rows: [["write x Sat"], ["read x = Sat"], ["write x Sun"]],
    verdict: "This order works but doesn’t match real time",
  });
});

test("if no order explains the results, the figure lists each client's operations", () => {
  expect(pictureOf("3-one-van-causal", 1.91)).toEqual({
    rows: [
      ["write x No", "write y No"],
      ["write x Yes", "write y Yes"],
      ["read y = No", "read x = No"],
    ],
    verdict: "No single order explains these results.",
  });
});

test("a long run shows each client's latest operations, with stale reads in red", () => {
  const script = `scenario consistency-models
set store eventual
set workload off
latency n1-n3 2s
${[1, 2, 3, 4, 5, 6, 7, 8, 9].map((i) => `at ${i}s client c2 read y`).join("\n")}
at 10s cut n2-n3
at 10s client c1 write x Sun
at 10.5s client c3 read x`;
  const run = new Run(scenario, parseScript(script, scriptSchemaOf(scenario)));
  run.seek(11 * SECOND);
  const at = run.scenario.metrics.findIndex(({ id }) => id === explainingOrder.id);
  const figure = explainingOrder.figure!(run.world.metrics[at] as never, run.world);
  expect(figure?.type === "table" && figure.rows.at(-1)!.cells).toMatchObject([
    { text: "write x Sun" },
    { text: "read y = nothing" },
    { text: "read x = nothing", tone: "traitor" },
  ]);
});
