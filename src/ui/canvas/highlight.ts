/** What a lesson's scene lights: nodes, and ways with what is on them. All else is drawn faint. */
import { interpolateRgb } from "d3";
import type { Palette } from "./colors.ts";

export interface Lit {
  readonly nodes: ReadonlySet<string>;
  /** As `n1>n2`. */
  readonly ways: ReadonlySet<string>;
  /** A way is lit by its name alone, not with both of its ends. */
  readonly only: boolean;
}

/** How much of a colour is gone. */
const FAINT = 0.74;

export function isLit(light: Lit | null, node: string): boolean {
  return light === null || light.nodes.has(node);
}

/** A way is lit by its name, or with both of its ends. */
export function isWayLit(light: Lit | null, from: string, to: string): boolean {
  return (
    light === null ||
    light.ways.has(`${from}>${to}`) ||
    (!light.only && light.nodes.has(from) && light.nodes.has(to))
  );
}

export function isPairLit(light: Lit | null, a: string, b: string): boolean {
  return isWayLit(light, a, b) || isWayLit(light, b, a);
}

const made = new WeakMap<Palette, Palette>();

/** The same colours, nearly lost in the ground. */
export function faint(palette: Palette): Palette {
  const known = made.get(palette);
  if (known) return known;
  const { surface } = palette;
  const fade = <T>(value: T): T =>
    typeof value === "string"
      ? (interpolateRgb(value, surface)(FAINT) as T)
      : Array.isArray(value)
        ? (value.map(fade) as T)
        : (Object.fromEntries(Object.entries(value as object).map(([k, v]) => [k, fade(v)])) as T);
  const { text, mono, surface: _, ...colors } = palette;
  const faded: Palette = { ...fade(colors), surface, text, mono };
  made.set(palette, faded);
  return faded;
}
