import { expect, test } from "vitest";
import { SECOND } from "#sdk";
import { Run } from "../../sim/run.ts";
import { parseScript } from "../../sim/script.ts";
import { scriptSchemaOf } from "../../sim/script-schema.ts";
import { figureOf, play } from "../testing/play.ts";
import { explainingOrder } from "./order.ts";
import { scenario } from "./scenario.ts";

const orderAt = (name: string, seconds: number) =>
  figureOf(play(scenario, `${name}.txt`, seconds), "order");
const card = (action: string, value: string) => ({ value, tokens: [{ text: action }] });

test("a linearizable store's order matches real time", () => {
  expect(orderAt("1-one-copy", 2.1)).toMatchObject({
    rows: [{ cards: [card("write", "Sat"), card("write", "Sun"), card("read day", "Sun")] }],
    title: "One order that explains it",
  });
});

test("a read that is still waiting comes last, without a value", () => {
  const waiting = { ...card("read day", "?"), state: "open" };
  expect(orderAt("1-one-copy", 1.5)).toMatchObject({
    rows: [{ cards: [card("write", "Sat"), card("write", "Sun"), waiting] }],
  });
});

test("a stale read comes earlier in the order than in real time", () => {
  const moved = { ...card("read day", "Sat"), stamp: "moved up" };
  expect(orderAt("2-own-copy", 1.45)).toMatchObject({
    rows: [{ cards: [card("write", "Sat"), moved, card("write", "Sun")] }],
    title: "An order that ignores real time",
  });
});

test("if no order explains the results, the figure shows the loop", () => {
  expect(orderAt("3-one-van-causal", 1.91)).toMatchObject({
    rows: [
      { cards: [{ title: "c2 writes" }, { title: "c2 reads" }, { title: "c3 writes" }] },
      { cards: [{ title: "c3 writes" }, { title: "c3 reads" }, { title: "c2 writes" }] },
    ],
    title: "No single order explains this",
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
    { text: "write Sun" },
    { text: "read no food" },
    { text: "read no day", tone: "traitor" },
  ]);
});
