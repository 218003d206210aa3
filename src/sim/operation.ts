import type { Operation } from "./behavior.ts";

/** An operation in a few words, as scripts write it: `write x 1`. */
export function describeOperation(operation: Operation): string {
  const { f, key, value } = operation;
  return [f, key, value === undefined ? undefined : formatValue(value)]
    .filter((part) => part !== undefined)
    .join(" ");
}

/** A client's value as people read it; nothing written yet is `nothing`. */
export function formatValue(value: unknown): string {
  if (value === null || value === undefined) return "nothing";
  return typeof value === "object"
    ? JSON.stringify(value)
    : String(value as string | number | boolean);
}
