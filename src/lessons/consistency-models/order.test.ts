import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { explainingOrder } from "./order.ts";
import { scenario } from "./scenario.ts";

/** The picture at so many simulated s of a scene's run, its rows without holes. */
function pictureOf(name: string, seconds: number) {
  const text = readFileSync(new URL(`runs/${name}.txt`, import.meta.url), "utf8");
  const run = new Run(scenario, parseScript(text, scriptSchemaOf(scenario)));
  run.seek(seconds * SECOND);
  const at = run.scenario.metrics.findIndex(({ id }) => id === explainingOrder.id);
  const figure = explainingOrder.figure!(run.world.metrics[at] as never, run.world);
  if (figure?.type !== "table") return null;
  const rows = figure.rows.map(({ cells }) => cells.flatMap((cell) => cell?.text ?? []));
  return { rows, below: figure.below };
}

test("a linearizable store's order follows the clock", () => {
  expect(pictureOf("1-one-copy", 2.1)).toEqual({
    rows: [["write x Sat"], ["write x Sun"], ["read x = Sun"]],
    below: "It follows the clock.",
  });
});

test("a stale read stands earlier in the order than by the clock", () => {
  expect(pictureOf("2-own-copy", 1.45)).toEqual({
    rows: [["write x Sat"], ["read x = Sat"], ["write x Sun"]],
    below: "It does not follow the clock.",
  });
});

test("where no order explains the answers, they are told", () => {
  expect(pictureOf("3-one-van-causal", 1.9)).toEqual({
    rows: [
      ["write x No", "write y No"],
      ["write x Yes", "write y Yes"],
      ["read y = No", "read x = No"],
    ],
    below: "No single order explains these answers.",
  });
});
