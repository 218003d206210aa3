/** Formatters for simulated time. All of them take simulated µs. */

/** Formats a time in seconds, such as `3.412 s`, with a narrow no-break space. */
export function seconds(micros: number, digits = 3): string {
  return `${(micros / 1_000_000).toFixed(digits)} s`;
}

/** Formats a duration in the most compact unit: `350 µs`, `42 ms`, `1.25 s`. */
export function brief(micros: number): string {
  const size = Math.abs(micros);
  if (size < 1_000) return `${micros} µs`;
  if (size < 1_000_000) return `${trim(micros / 1_000)} ms`;
  return `${trim(micros / 1_000_000)} s`;
}

/** Formats a duration in script syntax: `42ms`, or `350us` if it isn't a whole number of milliseconds. */
export function written(micros: number): string {
  return micros % 1_000 === 0 ? `${micros / 1_000}ms` : `${micros}us`;
}

/** Formats a time for screen readers: `3.4 seconds`. */
export function spoken(micros: number): string {
  return `${(micros / 1_000_000).toFixed(1)} seconds`;
}

function trim(value: number): string {
  return String(Number(value.toFixed(Math.abs(value) < 10 ? 2 : 1)));
}
