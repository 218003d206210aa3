/** Option builders and value parsers for commander, and the options that several commands share. */
import { availableParallelism } from "node:os";
import { Option } from "commander";
import { parseDuration, type Micros } from "../sim/time.ts";
import { unknownWord } from "../sim/suggest.ts";
import { UsageError } from "./usage.ts";

/** Converts an option's text to its value. @throws UsageError that names `flag`. */
export type Parser<T> = (text: string, flag: string) => T;

const MAX_WORKERS = 64;

/** Creates an option that takes one value. Giving it twice is an error. */
export function single(flags: string, description: string, parse?: Parser<unknown>): Option {
  const option = new Option(flags, description);
  const flag = `--${option.name()}`;
  return option.argParser((text, previous: unknown) => {
    if (previous !== undefined) throw new UsageError(`${flag} can only be given once`);
    return parse ? parse(text, flag) : text;
  });
}

/** Creates an option that can be repeated. Its value is an array. */
export function repeated(flags: string, description: string, parse?: Parser<unknown>): Option {
  const option = new Option(flags, `${description} (repeatable)`);
  return option.argParser((text, previous: readonly unknown[] | undefined) => [
    ...(previous ?? []),
    parse ? parse(text, `--${option.name()}`) : text,
  ]);
}

/** Creates the error for an option value that isn't what the option expects. */
export function invalidValue(flag: string, text: string, expected: string): UsageError {
  return new UsageError(`${flag} must be ${expected}, not “${text}”`);
}

/** Accepts an integer from `min` to `max`, inclusive. */
export function integer(min = 0, max = Number.MAX_SAFE_INTEGER): Parser<number> {
  return (text, flag) => {
    const value = /^\d+$/.test(text) ? Number(text) : Number.NaN;
    if (value >= min && value <= max) return value;
    throw invalidValue(flag, text, `an integer from ${min} to ${max}`);
  };
}

/** Accepts a duration such as `2.5s`, and returns it in µs. */
export const duration: Parser<Micros> = (text, flag) => {
  const time = parseDuration(text);
  if (time !== null) return time;
  throw invalidValue(flag, text, "a duration such as 60s, 2.5s, or 200ms (at most one day)");
};

/** Returns a parser that accepts one of `choices`. For any other value, the error suggests the most similar choice. */
export function oneOf<T extends string>(choices: readonly T[]): Parser<T> {
  return (text, flag) => {
    const choice = choices.find((candidate) => candidate === text);
    if (choice === undefined) throw new UsageError(unknownWord(`${flag} value`, text, choices));
    return choice;
  };
}

/** Accepts `name=value`, and returns both parts. `example` appears in the error message. */
export function assignment(example: string): Parser<readonly [name: string, value: string]> {
  return (text, flag) => {
    const [name, value] = text.split("=", 2);
    if (!name || !value) throw invalidValue(flag, text, `written like ${example}`);
    return [name, value];
  };
}

/** The options that change how a run starts. */
export interface SetupOptions {
  readonly set?: readonly (readonly [name: string, value: string])[];
  readonly ruleOff?: readonly string[];
}

export const setOption = (): Option =>
  repeated("--set <name=value>", "set a parameter at the start", assignment("mode=AP"));

export const ruleOffOption = (): Option =>
  repeated("--rule-off <rule>", "start with a protocol rule turned off");

/** The options that add detail to the output of `run` and `replay`. */
export interface DetailOptions {
  readonly events?: boolean;
  readonly at?: readonly Micros[];
  readonly history?: string;
}

export const eventsOption = (): Option => new Option("--events", "print every event, one per line");

export const atOption = (): Option =>
  repeated("--at <time>", "print the nodes and in-flight messages at this time", duration);

export const historyOption = (): Option =>
  single(
    "--history <file>",
    "write the client history for check; with -, it goes to standard output and the rest to standard error",
  );

export const workersOption = (): Option =>
  single(
    "--workers <count>",
    "number of worker threads (default: one per core)",
    integer(1, MAX_WORKERS),
  );

/** Returns the number of worker threads to use without `--workers`. */
export function defaultWorkers(): number {
  return Math.min(availableParallelism(), MAX_WORKERS);
}
