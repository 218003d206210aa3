import { useState } from "react";
import type { Dial } from "./drawing.ts";

/** Returns a dial for a `Thumb` whose number changes only the picture. `stops` are in ascending order. */
export function createDial(
  label: string,
  stops: readonly number[],
  [value, setValue]: readonly [number, (value: number) => void],
  format: Dial["format"] = String,
): Dial {
  return { label, stops, value, format, isLive: true, set: async (stop) => setValue(stop) };
}

/** Works like `createDial`, but keeps the value in its own state. */
export function useDial(
  label: string,
  stops: readonly number[],
  initial: number,
  format?: Dial["format"],
): Dial {
  return createDial(label, stops, useState(initial), format);
}

/** Returns a dial whose value is an index into `names`. */
export function useNamedDial(label: string, names: readonly string[], initial: number): Dial {
  return useDial(label, [...names.keys()], initial, (i) => names[i]!);
}
