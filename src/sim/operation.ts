import type { Operation } from "./behavior.ts";

/** Formats an operation as it is written in scripts: `write x 1`. */
export function describeOperation(operation: Operation): string {
  const { f, key, value } = operation;
  return [f, key, value === undefined ? undefined : formatValue(value)]
    .filter((part) => part !== undefined)
    .join(" ");
}

/** Formats a client's value for display. Null and undefined become `nothing`. */
export function formatValue(value: unknown): string {
  if (value === null || value === undefined) return "nothing";
  return typeof value === "object"
    ? JSON.stringify(value)
    : String(value as string | number | boolean);
}
