/** Simulated time, in integer microseconds since the run began. The simulation never reads real time. */
export type Micros = number;

export const MILLISECOND: Micros = 1_000;
export const SECOND: Micros = 1_000_000;
export const MINUTE: Micros = 60 * SECOND;

const UNIT: Readonly<Record<string, number>> = {
  us: 1,
  ms: MILLISECOND,
  s: SECOND,
  min: MINUTE,
};
const DURATION = /^(\d+(?:\.\d+)?)(us|ms|s|min)$/;

/** The latest time that a script can use: one simulated day. This keeps every sum of times far below 2^53. */
export const MAX_TIME: Micros = 86_400 * SECOND;

/**
 * Parses `2s`, `2.5s`, `200ms`, `150us`, or `1min` into µs. Returns null if the text isn't a duration, is more precise
 * than a microsecond, or exceeds {@link MAX_TIME}.
 */
export function parseDuration(text: string): Micros | null {
  const match = DURATION.exec(text);
  if (!match) return null;
  const exact = Number(match[1]) * (UNIT[match[2]!] ?? 0);
  const micros = Math.round(exact);
  if (micros > MAX_TIME || Math.abs(exact - micros) > 1e-3) return null;
  return micros;
}

/** Formats µs so that {@link parseDuration} returns the same number: `2s`, `2.5s`, `200ms`, `1.234567s`. */
export function formatDuration(time: Micros): string {
  if (time === 0) return "0s";
  if (time >= SECOND) return `${decimal(time, 6)}s`;
  if (time >= MILLISECOND) return `${decimal(time, 3)}ms`;
  return `${time}us`;
}

/**
 * Adds `seconds` to `time`, rounds up to a multiple of half a second, and formats the result for a script, such as
 * `2.5s`.
 */
export function later({ time }: { readonly time: Micros }, seconds: number): string {
  const half = SECOND / 2;
  return formatDuration(Math.ceil((time + seconds * SECOND) / half) * half);
}

/**
 * Prefixes a script line with a time, as in `at 1.25s crash n1`. The time is `wait` ms after `time`, rounded up to a
 * multiple of 50 ms.
 */
export function soon({ time }: { readonly time: Micros }, wait: number, line: string): string {
  const grid = 50 * MILLISECOND;
  return `at ${formatDuration(Math.ceil((time + wait * MILLISECOND) / grid) * grid)} ${line}`;
}

/** Formats a time for prose, to a hundredth of a second: `2.99 s`. */
export function formatSeconds(time: Micros): string {
  return `${(Math.round(time / 10_000) / 100).toFixed(2)} s`;
}

/** Formats a duration for prose: `240 ms`, `1.3 s`. */
export function formatSpan(span: Micros): string {
  return span < SECOND
    ? `${Math.round(span / MILLISECOND)} ms`
    : `${(Math.round(span / 100_000) / 10).toFixed(1)} s`;
}

/**
 * Formats `value / 10^places` as a decimal without trailing zeros. It works on the digits to avoid floating-point
 * error.
 */
function decimal(value: number, places: number): string {
  const digits = String(value).padStart(places + 1, "0");
  const fraction = digits.slice(-places).replace(/0+$/, "");
  const whole = digits.slice(0, -places);
  return fraction === "" ? whole : `${whole}.${fraction}`;
}
