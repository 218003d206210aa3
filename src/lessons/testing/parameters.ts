/** Tests that a lesson's numeric parameters take any value in their range. */
import { expect, test } from "vitest";
import { numberOf, SECOND, type LessonScenario } from "#sdk";
import { findProblem } from "../../search/stress.ts";
import { formatInRange, stepOf } from "../../sim/parameter-range.ts";
import { areSettingsValid, startingSettings } from "../../sim/settings.ts";
import { formatDuration } from "../../sim/time.ts";
import { scenarioAt } from "../../sim/variant.ts";

export function testParameterRanges(scenario: LessonScenario): void {
  test("every parameter with a numeric value has a range", () => {
    const menus = scenario.parameters.filter(
      ({ values, range }) => !range && values.some(({ value }) => !Number.isNaN(numberOf(value))),
    );
    expect(menus.map(({ id }) => id)).toEqual([]);
  });

  const ranged = scenario.parameters.flatMap(({ range, ...rest }) =>
    range ? [{ range, ...rest }] : [],
  );
  if (ranged.length === 0) return;
  test.each(ranged)("$id works at both ends of its range and in between", (parameter) => {
    const { id, range, values } = parameter;
    const [min, max, step] = [numberOf(range.min), numberOf(range.max), stepOf(range)];
    expect(min).toBeLessThan(max);
    const middle = min + step * Math.round((max - min) / step / 3);
    const span = values.some(({ costly }) => costly) ? SECOND / 2 : 4 * SECOND;
    for (const value of [min, middle, max].map((number) => formatInRange(number, range))) {
      const parameters = { [id]: value };
      if (!areSettingsValid(scenario, startingSettings(scenario, { parameters }))) continue;
      const script = `scenario ${scenario.id}\nset ${id} ${value}\nuntil ${formatDuration(span)}`;
      expect(findProblem(scenario, script, 5_000), script).toBe(null);
      const { nodes, layout } = scenarioAt(scenario, parameters);
      const spots = nodes.flatMap((node) => layout[node.id] ?? []).map(({ x, y }) => `${x} ${y}`);
      expect(new Set(spots).size, `Nodes need distinct positions: ${script}`).toBe(nodes.length);
    }
  });
}
