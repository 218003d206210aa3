/** Stores one JSON value as its differences from another. A lesson's two tracks are too far apart for gzip to do that. */

const isContainer = (value: unknown): value is Record<string, unknown> =>
  typeof value === "object" && value !== null;

const shapeOf = (value: object): number => (Array.isArray(value) ? value.length : -1);

/**
 * Returns a patch, as plain JSON, that turns `base` into `target`. An object patches the keys that it lists, `[value]`
 * or a primitive replaces a value, and `[]` removes one.
 */
export function createPatch(base: unknown, target: unknown): unknown {
  if (!isContainer(target)) return target === undefined ? [] : target;
  if (!isContainer(base) || shapeOf(base) !== shapeOf(target)) return [target];
  return Object.fromEntries(
    Object.keys({ ...base, ...target })
      .filter((key) => JSON.stringify(base[key]) !== JSON.stringify(target[key]))
      .map((key) => [key, createPatch(base[key], target[key])]),
  );
}

/** Returns a patched copy of `base`. This function's source goes into each lesson's file, so it can't use any other. */
export function applyPatch(base: unknown, patch: unknown): unknown {
  if (Array.isArray(patch)) return patch[0];
  if (typeof patch !== "object" || !patch) return patch;
  const copy = Object.assign(Array.isArray(base) ? [] : {}, base) as Record<string, unknown>;
  for (const [key, change] of Object.entries(patch))
    if ((copy[key] = applyPatch(copy[key], change)) === undefined) delete copy[key];
  return copy;
}
