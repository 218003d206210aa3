/** Valibot schemas for the fields of untrusted recordings and traces. A `null` field is the same as a missing one. */
import * as v from "valibot";
import { MAX_TIME } from "../sim/time.ts";
import { unknownWord } from "../sim/suggest.ts";
import { RecordingError } from "./recording.ts";

/** The maximum length of a free-text field, in characters. */
export const MAX_TEXT_LENGTH = 2_000;
export const MAX_WORD_LENGTH = 80;
const MAX_DEPTH = 8;

export const INVALID_JSON = "invalid JSON; the file may be damaged or truncated";

export function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/**
 * Validates one line's JSON against a schema. The schema's error message is appended to the field's name, so it should
 * read like "must be a string."
 * @param line The 1-based line number.
 * @throws RecordingError for the first problem.
 */
export function parseLine<Output>(
  schema: v.GenericSchema<unknown, Output>,
  json: unknown,
  line: number,
): Output {
  const result = v.safeParse(schema, json, { abortEarly: true });
  if (result.success) return result.output;
  const [issue] = result.issues;
  // Errors from `oneOf` already quote the wrong value and suggest a valid one, so they don't need the field's name.
  if (issue.type === "picklist") throw new RecordingError(line, issue.message);
  const field = issue.path?.map(({ key }) => key).findLast((key) => typeof key === "string");
  const isMissing = issue.input === undefined || issue.input === null;
  throw new RecordingError(line, `“${field}” ${isMissing ? "is missing" : issue.message}`);
}

function boundedString(maxLength: number) {
  const message = `must be a string of at most ${maxLength} characters`;
  return v.pipe(v.string(message), v.maxLength(maxLength, message));
}

/** A string that defaults to "". */
export const optionalText = (maxLength = MAX_TEXT_LENGTH) =>
  v.nullish(boundedString(maxLength), "");

/** A string that can't be empty. */
export const requiredText = (maxLength = MAX_WORD_LENGTH) =>
  v.pipe(boundedString(maxLength), v.nonEmpty("is missing"));

/** A schema for a string that must be one of `choices`. The error message calls the value a `noun`, such as "node." */
export const oneOf = <const T extends string>(choices: readonly T[], noun: string) =>
  v.pipe(
    requiredText(),
    v.picklist(choices, ({ input }) => unknownWord(noun, String(input), choices)),
  );

function integerUpTo(max: number, message: string) {
  return v.pipe(
    v.number(message),
    v.integer(message),
    v.minValue(0, message),
    v.maxValue(max, message),
  );
}

export const count = integerUpTo(Number.MAX_SAFE_INTEGER, "must be a non-negative integer");

/** A time or duration in µs. */
export const micros = integerUpTo(MAX_TIME, "must be an integer number of µs, from 0 to one day");

/** Any JSON value that isn't nested too deeply. */
export const anyValue = v.pipe(
  v.unknown(),
  v.check((value) => !isDeeper(value, MAX_DEPTH), `is nested more than ${MAX_DEPTH} levels deep`),
);

/** An optional object, as a list of `[key, value]` pairs. Unlike `v.record`, this keeps keys such as `constructor`. */
export function pairs<Value>(value: v.GenericSchema<unknown, Value>, maxSize: number) {
  const message = `must be an object with at most ${maxSize} fields`;
  const object = v.pipe(
    anyValue,
    v.check((input) => isObject(input) && Object.keys(input).length <= maxSize, message),
    v.transform((input): unknown => Object.entries(input as object)),
    v.array(v.tuple([v.string(), value])),
  );
  return v.nullish(object, {});
}

function isDeeper(value: unknown, depth: number): boolean {
  if (typeof value !== "object" || value === null) return false;
  return depth === 0 || Object.values(value).some((child) => isDeeper(child, depth - 1));
}
