/** Plays every toy across its sliders, and checks that the learner can meet each goal and always gets an explanation. */
import { expect, test } from "vitest";
import { sweep } from "../../../tools/vite/test-tiers.ts";
import { scenarioIds } from "../../worker/scenarios.ts";
import { playToy, stopsOf, toysOf } from "./testing/play-toy.ts";
import { findOutcome, readMeasurement } from "./toy-outcome.ts";

/** About how many positions of a toy's sliders the sweep plays. */
const POSITIONS = 49;

/** Returns combinations of evenly spaced stops, including both ends of each slider. */
function positionsOf(stops: readonly (readonly string[])[]): string[][] {
  const count = stops.length === 1 ? POSITIONS : Math.sqrt(POSITIONS);
  const [first, second] = stops.map((all) => {
    const stopAt = (i: number): string => all[Math.round((i * (all.length - 1)) / (count - 1))]!;
    return [...new Set(Array.from({ length: count }, (_, i) => stopAt(i)))];
  });
  return first!.flatMap((one) => second?.map((other) => [one, other]) ?? [[one]]);
}

test.each(scenarioIds.flatMap(toysOf))("$lesson $scene: each goal can be met", async (toy) => {
  const { outcomes = [] } = toy;
  expect(outcomes, "list the toy’s outcomes").not.toEqual([]);
  const stops = await stopsOf(toy);
  const endings = await Promise.all(outcomes.map(({ example }) => playToy(toy, example)));
  expect(endings.map((ending) => findOutcome(outcomes, ending))).toEqual([...outcomes.keys()]);
  expect(findOutcome(outcomes, await playToy(toy, [])), "as the toy opens").not.toBe(-1);

  // A misspelled name would pass for a missing value.
  const exists = (name: string): boolean =>
    endings.some((ending) =>
      [name, `bottom.${name}`].some((one) => readMeasurement(ending, one) !== null),
    );
  for (const { goal, example, conditions } of outcomes) {
    for (const [i, value] of example.entries()) expect(stops[i], goal).toContain(value);
    const names = conditions
      .flatMap(([name, , other]) =>
        other && typeof other === "object" ? [name, other.name] : name,
      )
      .map((name) => name.replace(/^bottom\./, ""));
    expect(
      names.filter((name) => !exists(name)),
      goal,
    ).toEqual([]);
    expect(
      names.every((name) => name.startsWith("set.")),
      `“${goal}” measures nothing`,
    ).toBe(false);
  }
});

test.each(sweep(scenarioIds).flatMap(toysOf))(
  "$lesson $scene: each position has an outcome",
  async (toy) => {
    for (const values of positionsOf(await stopsOf(toy)))
      expect(findOutcome(toy.outcomes ?? [], await playToy(toy, values)), values.join()).not.toBe(
        -1,
      );
  },
);
