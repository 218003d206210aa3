import { expect, test } from "vitest";
import { KINDS, NETWORK } from "../../../sandbox/design/kinds.ts";
import { parseValue, type Setting } from "../../../sandbox/design/settings.ts";
import { wireDefaults } from "../../../sandbox/design/wires.ts";
import { nearestStop, stopsOf } from "./slider-stops.ts";

const tables = [
  ...Object.values(KINDS).map(({ settings }) => settings),
  NETWORK,
  wireDefaults("service", "sql"),
];
const numeric = tables
  .flatMap((table) => Object.values<Setting>(table))
  .filter(({ range }) => range);

test("every slider offers only valid values, in order, including its default", () => {
  for (const setting of numeric) {
    const stops = stopsOf(setting);
    const numbers = stops.map((stop) => setting.read(stop) as number);
    const initial = setting.values[0]!.value;
    expect(
      stops.filter((stop) => "error" in parseValue("", setting, stop)),
      setting.label,
    ).toEqual([]);
    expect(numbers, setting.label).toEqual([...new Set(numbers)].sort((a, b) => a - b));
    expect(numbers[nearestStop(stops, initial)], setting.label).toBe(setting.read(initial));
  }
});
