import { expect, test } from "vitest";
import { MEMBER } from "../../protocols/swim/selectors.ts";
import { metricValueOf, play } from "../testing/play.ts";
import { scenario } from "./scenario.ts";

const valueAt = (script: string, seconds: number, id: string) =>
  metricValueOf(play(scenario, script, seconds), id).value;

test("a partition gets running players suspected and then dropped, but a crash doesn’t", () => {
  expect(valueAt("at 1s partition n1 n2 n3 n4 | n5 n6 n7 n8", 8, "live-suspects")).toBe(8);
  expect(valueAt("at 1s partition n1 n2 n3 n4 | n5 n6 n7 n8", 22, "live-failed")).toBe(8);
  expect(valueAt("at 1s crash n1", 22, "live-failed")).toBe(0);
});

test("a player shows a strip of initials only when several members aren’t alive", () => {
  const rowsAfter = (script: string) => {
    const { state } = play(scenario, script, 22).world.node("n1");
    return scenario.renderers[MEMBER]!.view(state, { id: "n1" }).rows;
  };
  expect(rowsAfter("")).toEqual([{ value: "trusted", text: "8 alive" }]);
  expect(rowsAfter("at 1s crash n3")).toMatchObject([{ text: "n3 is out" }]);
  expect(rowsAfter("at 1s crash n3\nat 1s crash n6")).toMatchObject([
    { roster: { length: 8 } },
    { text: "2 are out" },
  ]);
});
