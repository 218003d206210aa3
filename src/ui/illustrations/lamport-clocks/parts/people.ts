import type { Hue } from "../../kit/index.ts";

const HUES: Readonly<Record<string, Hue>> = { p: "blue", q: "purple", r: "orange" };

/** Returns the color of a person's shirt, which their events and updates have too. */
export const hueFor = (id: string): Hue => HUES[id] ?? "gray";
