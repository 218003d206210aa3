/** Sorts a setting's values for display. They need sorting because a scenario always lists the default value first. */
import type { Manifest } from "../../worker/messages/manifest.ts";

type Values = Manifest["parameters"][number]["values"];

const UNITS: Readonly<Record<string, number>> = { "": 1, "%": 1, ms: 0.001, s: 1 };
/**
 * Setting values that sort before all numbers. Any other word, such as `all` or `unlimited`, sorts after the numbers.
 */
const LOWEST: ReadonlySet<string> = new Set(["off", "none", "small"]);

/** Levels of traffic and modes of replication, each in ascending order. */
const SCALES = [
  ["off", "light", "on", "busy", "rush"],
  ["asynchronous", "semi-synchronous", "synchronous"],
];

/**
 * Sorts a setting's values in ascending order if they are numbers or on a known scale. Any other list keeps its order.
 */
export function inDisplayOrder(values: Values): Values {
  const scale = SCALES.find((words) => values.every(({ value }) => words.includes(value)));
  if (scale) return values.toSorted((a, b) => scale.indexOf(a.value) - scale.indexOf(b.value));
  const ranked = values.map((choice) => ({ choice, rank: rankOf(choice.value) }));
  if (ranked.filter(({ rank }) => Number.isFinite(rank)).length < 2) return values;
  return ranked
    .toSorted((a, b) => (a.rank === b.rank ? 0 : a.rank - b.rank))
    .map(({ choice }) => choice);
}

function rankOf(value: string): number {
  const [, digits, unit = ""] = /^(\d+(?:\.\d+)?)(%|ms|s)?$/.exec(value) ?? [];
  if (digits !== undefined) return Number(digits) * UNITS[unit]!;
  return LOWEST.has(value) ? -Infinity : Infinity;
}
