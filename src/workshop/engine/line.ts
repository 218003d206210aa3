/** A message's line, with everything that the host needs to know about it. */
import { fingerprint } from "../../sim/random.ts";
import { parseJson } from "./json.ts";

export interface Line {
  readonly text: string;
  /** Its JSON value, or undefined if it isn't JSON. The value is shared, so it must not be changed. */
  readonly value: unknown;
  readonly fingerprint: number;
  /** Whether it's short, and all of its strings are ASCII. */
  readonly isSimple: boolean;
}

/** The number of lines that are remembered, and the length of a short line. */
const MAX_KNOWN = 256;
const SHORT = 4_000;
const NOT_ASCII = /[^ -~]|\\u/;
const known = new Map<string, Line>();

/** Parses a line. Heartbeats and retries repeat a line, so recent ones are remembered. */
export function lineOf(text: string): Line {
  const isShort = text.length <= SHORT;
  let line = isShort ? known.get(text) : undefined;
  if (line) return line;
  const isSimple = isShort && !NOT_ASCII.test(text);
  line = { text, value: parseJson(text), fingerprint: fingerprint(text), isSimple };
  if (known.size >= MAX_KNOWN) known.clear();
  if (isShort) known.set(text, line);
  return line;
}
