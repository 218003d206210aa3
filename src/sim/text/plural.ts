/** Formats counts and lists in English sentences. */

/**
 * Created on first use, because creating an `Intl.NumberFormat` takes 10 ms, about as long as checking a short history.
 */
let format: Intl.NumberFormat | undefined;

/** Formats a number with thousands separators: 12,000. */
export function numeral(value: number): string {
  if (Number.isSafeInteger(value) && value >= 0)
    return String(value).replace(/\B(?=(?:\d{3})+$)/g, ",");
  format ??= new Intl.NumberFormat("en");
  return format.format(value);
}

/** Chooses the singular or plural form and replaces `{n}` with the count: `plural(3, "{n} run", "{n} runs")`. */
export function plural(count: number, one: string, other: string): string {
  return (count === 1 ? one : other).replaceAll("{n}", numeral(count));
}

/** Joins items as a sentence would, with a serial comma: “A,” “A and B,” or “A, B, and C.” No items give an empty string. */
export function listOf(items: readonly (string | number)[], word: "and" | "or" = "and"): string {
  if (items.length < 3) return items.join(` ${word} `);
  return `${items.slice(0, -1).join(", ")}, ${word} ${items.at(-1)}`;
}
