/** Counts in sentences. Everything that is read is written in English; a number decides only between one and several. */

/** Made when it is first needed: that takes 10 ms, as long as judging a short history. */
let format: Intl.NumberFormat | undefined;

/** A whole number as it is read: 12,000. */
export function numeral(value: number): string {
  if (Number.isInteger(value) && value >= 0 && value < 1_000) return String(value);
  format ??= new Intl.NumberFormat("en");
  return format.format(value);
}

/** A sentence with a count, which stands in it as `{n}`: plural(3, "{n} run", "{n} runs"). */
export function plural(count: number, one: string, other: string): string {
  return (count === 1 ? one : other).replaceAll("{n}", numeral(count));
}
