/** Parses, validates, and formats the values of numeric parameters. Values stay strings, as written in scripts. */
import type { Parameter } from "./settings.ts";
import { unknownWord } from "./suggest.ts";
import { formatDuration, parseDuration } from "./time.ts";

/**
 * The numbers that a parameter accepts. `max` sets the notation for all of them: a plain number (`9`), a percentage
 * (`50%`), or a duration (`10s`).
 */
export interface ParameterRange {
  readonly min: string;
  readonly max: string;
  /** Set this if only whole numbers make sense. */
  readonly integer?: true;
  /** The unit that the page shows after a plain number, such as `per second`. A script may write `%`, `ms`, or `s` too. */
  readonly unit?: string;
}

/** The part of a parameter that determines which values it accepts. */
export type ParameterDomain = Pick<Parameter, "id" | "values" | "range">;

type Notation = "plain" | "percent" | "duration";

const DECIMAL = /^-?(?:\d{1,12}(?:\.\d{1,6})?|\.\d{1,6})$/;

/** Creates the range of a parameter that counts things. */
export function integerRange(min: number, max: number, unit?: string): ParameterRange {
  return { min: String(min), max: String(max), integer: true, ...(unit && { unit }) };
}

/**
 * Converts a parameter's value to a number: `9` is 9, `2%` is 0.02, and `1.5s` is 1,500,000 (simulated µs). Returns NaN
 * for a named value such as `never`.
 */
export function numberOf(value: string | undefined = ""): number {
  if (DECIMAL.test(value)) return Number(value);
  if (value.endsWith("%") && DECIMAL.test(value.slice(0, -1)))
    return Number(value.slice(0, -1)) / 100;
  return parseDuration(value) ?? Number.NaN;
}

function notationOf(value: string): Notation {
  if (value.endsWith("%")) return "percent";
  return DECIMAL.test(value) ? "plain" : "duration";
}

/** Formats a number in a range's notation. It's the inverse of {@link numberOf}. */
export function formatInRange(number: number, { max }: ParameterRange): string {
  switch (notationOf(max)) {
    case "plain":
      return String(Number(number.toFixed(6)));
    case "percent":
      return `${Number((100 * number).toFixed(6))}%`;
    case "duration":
      return formatDuration(Math.round(number));
  }
}

/** Describes a range, as in `a whole number from 3 to 9`. */
export function describeRange({ min, max, integer }: ParameterRange): string {
  const kinds = {
    plain: integer ? "a whole number" : "a number",
    percent: "a percentage",
    duration: "a duration",
  };
  return `${kinds[notationOf(max)]} from ${min} to ${max}`;
}

/** Returns a round step that divides a range into about a hundred parts, in the units of {@link numberOf}. */
export function stepOf({ min, max, integer }: ParameterRange): number {
  if (integer) return 1;
  const rough = (numberOf(max) - numberOf(min)) / 50;
  // Parse the power of ten from text, because `10 ** n` isn't exact in every JavaScript engine.
  return Number(`1${rough.toExponential().replace(/^[^e]*/, "")}`);
}

/** Rewrites a value in the range's notation if it only adds or omits the unit, as with `2` for `2%` or `1s` for `1000`. */
function inNotation(text: string, { max, unit }: ParameterRange): string {
  if (notationOf(max) === "percent") return DECIMAL.test(text) ? `${text}%` : text;
  if (unit === "%") return text.replace(/%$/, "");
  if (unit !== "ms" && unit !== "s") return text;
  const duration = DECIMAL.test(text) ? null : parseDuration(text);
  return duration === null ? text : String(duration / numberOf(`1${unit}`));
}

/**
 * Checks a value that the user wrote, and returns it in its standard spelling. A number that equals a listed value gets
 * that value's spelling, and its unit is optional unless it's a duration. The error names the range and the nearest valid value.
 */
export function parseParameterValue(
  { id, values, range }: ParameterDomain,
  text: string,
): { readonly value: string } | { readonly error: string } {
  const listed = values.map(({ value }) => value);
  if (listed.includes(text)) return { value: text };
  if (!range) return { error: unknownWord(`value of ${id}`, text, listed) };
  const notation = notationOf(range.max);
  const written = inNotation(text, range);
  const number = notationOf(written) === notation ? numberOf(written) : Number.NaN;
  const same = listed.find((value) => numberOf(value) === number);
  if (same !== undefined) return { value: same };
  const [min, max] = [numberOf(range.min), numberOf(range.max)];
  const nearest = Math.min(max, Math.max(min, range.integer ? Math.round(number) : number));
  if (nearest === number) return { value: formatInRange(number, range) };
  const others = listed.filter((value) => !(numberOf(value) >= min && numberOf(value) <= max));
  const accepted = describeRange(range) + (others.length > 0 ? `, or ${others.join(", ")}` : "");
  const inMilliseconds = notation === "duration" && DECIMAL.test(text) ? numberOf(`${text}ms`) : -1;
  const withUnit =
    inMilliseconds >= min && inMilliseconds <= max ? `; did you mean “${text}ms”?` : "";
  const advice = Number.isNaN(number)
    ? withUnit
    : `; the nearest valid value is ${formatInRange(nearest, range)}`;
  return { error: `${id} can’t be “${text.slice(0, 40)}”: it takes ${accepted}${advice}` };
}
