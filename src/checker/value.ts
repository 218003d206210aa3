/**
 * Utilities for the arbitrary values in a history. Values are compared structurally, because equal values parsed from a
 * file are distinct objects.
 */

/**
 * Returns a canonical string that is the same for two values if and only if they are equal. The format is JSON with
 * sorted object keys.
 */
export function canonicalString(value: unknown): string {
  if (value === undefined) return "undefined";
  if (value === null || typeof value === "number") return String(value);
  if (typeof value !== "object") return JSON.stringify(value);
  if (Array.isArray(value)) return `[${value.map(canonicalString).join(",")}]`;
  const fields = value as Readonly<Record<string, unknown>>;
  return `{${Object.keys(fields)
    .sort()
    .map((name) => `${JSON.stringify(name)}:${canonicalString(fields[name])}`)
    .join(",")}}`;
}

export function equal(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (a === null || b === null || typeof a !== "object" || typeof b !== "object") return false;
  if (Array.isArray(a) && Array.isArray(b))
    return a.length === b.length && a.every((item, i) => equal(item, b[i]));
  return canonicalString(a) === canonicalString(b);
}

export function isMap(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
