/** The building blocks for tables of settings. A design stores each value as the text of its script line. */
import { numberOf, parseParameterValue, type ParameterRange } from "../../sim/parameter-range.ts";
import type { Parameter } from "../../sim/settings.ts";

/** One setting of a component or wire. Its first listed value is the default, and `read` gives a value's meaning. */
export interface Setting<T = unknown> extends Omit<Parameter, "id"> {
  /** Whether the inspector shows the setting right away. The rest are under “More settings.” */
  readonly basic?: true;
  /** Returns the choice, or the number as a count, a fraction, or simulated µs. */
  read(value: string): T;
}

export type SettingTable = Readonly<Record<string, Setting>>;
/** The values that a design gives to some settings, as written in scripts. The others have their defaults. */
export type Values = Readonly<Record<string, string>>;
/** The meaning of every setting in a table. */
export type Resolved<T extends SettingTable> = {
  readonly [K in keyof T]: ReturnType<T[K]["read"]>;
};

type Options = Pick<Setting, "basic" | "atStart">;

export const PER_SECOND = "per second";

/** Creates a setting with a few choices, given as a label for each value. The first is the default. */
export function choice<const V extends string>(
  label: string,
  help: string,
  choices: Readonly<Record<V, string>>,
  options: Options = {},
): Setting<V> {
  const values = Object.entries<string>(choices).map(([value, text]) => ({ value, label: text }));
  return { label, help, values, read: (value) => value as V, ...options };
}

/**
 * Creates a numeric setting.
 * @param options - `infinite` is a word for “no limit,” such as `none`, which reads as Infinity.
 */
export function amount(
  label: string,
  help: string,
  initial: string,
  range: ParameterRange,
  { infinite, ...options }: Options & { readonly infinite?: string } = {},
): Setting<number> {
  const listed = new Set([initial, ...(infinite === undefined ? [] : [infinite])]);
  const values = [...listed].map((value) => ({ value, label: value }));
  const read = (value: string): number => (value === infinite ? Infinity : numberOf(value));
  return { label, help, values, range, read, ...options };
}

/** Returns a copy of a setting with another default. */
export function withDefault<T>(setting: Setting<T>, value: string): Setting<T> {
  const listed = setting.values.find((other) => other.value === value) ?? { value, label: value };
  return { ...setting, values: [listed, ...setting.values.filter((other) => other !== listed)] };
}

/** Returns a setting's value as written in scripts, which is its default unless `values` has it. */
export function valueOf(table: SettingTable, values: Values, id: string): string {
  return values[id] ?? table[id]!.values[0]!.value;
}

/** Returns the meaning of every setting in a table. */
export function resolve<T extends SettingTable>(table: T, values: Values): Resolved<T> {
  const read = Object.entries(table).map(([id, setting]) => [
    id,
    setting.read(valueOf(table, values, id)),
  ]);
  return Object.fromEntries(read) as Resolved<T>;
}

/**
 * Checks a value that the user wrote, and returns it in its standard spelling. A rate can end in `/s`.
 * @param name - The setting's full name for the error message, such as `web.rate`.
 */
export function parseValue(
  name: string,
  setting: Setting,
  text: string,
): ReturnType<typeof parseParameterValue> {
  const bare = setting.range?.unit === PER_SECOND ? text.replace(/\/s$/, "") : text;
  return parseParameterValue({ id: name, ...setting }, bare);
}
