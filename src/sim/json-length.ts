/**
 * Returns the length of a plain value as JSON, which is used as a message's size. It runs for every message, so it
 * counts characters without serializing. Characters that JSON escapes count as one.
 */
export function jsonLength(value: unknown): number {
  switch (typeof value) {
    case "string":
      return value.length + 2;
    case "number":
      return Number.isSafeInteger(value) && value >= 0 ? digitsOf(value) : String(value).length;
    case "boolean":
      return value ? 4 : 5;
    case "object":
      return value === null ? 4 : Array.isArray(value) ? arrayLength(value) : objectLength(value);
    default:
      return 0;
  }
}

function digitsOf(whole: number): number {
  let digits = 1;
  for (let limit = 10; limit <= whole; limit *= 10) digits++;
  return digits;
}

function arrayLength(list: readonly unknown[]): number {
  let length = list.length > 0 ? list.length + 1 : 2;
  for (const item of list) length += item === undefined ? 4 : jsonLength(item);
  return length;
}

function objectLength(object: object): number {
  let length = 1;
  for (const key in object) {
    const value = (object as Readonly<Record<string, unknown>>)[key];
    if (value !== undefined) length += key.length + 4 + jsonLength(value);
  }
  return length === 1 ? 2 : length;
}
