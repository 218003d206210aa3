/** Tracks which nodes and link directions a lesson's scene highlights. Everything else is dimmed. */
import { mix } from "./rgb.ts";
import type { Palette } from "./colors.ts";

export interface Highlight {
  readonly nodes: ReadonlySet<string>;
  /** The highlighted link directions, such as `n1>n2`. */
  readonly ways: ReadonlySet<string>;
  /**
   * If true, only the link directions in `ways` are highlighted. If false, any link between two highlighted nodes is
   * highlighted too.
   */
  readonly only: boolean;
}

/** How far the color of a dimmed link or message is blended into the background, from 0 to 1. */
const DIM_AMOUNT = 0.68;
/** The same for a node, which keeps most of its color, because gray means crashed. */
const NODE_DIM_AMOUNT = 0.4;

export function isNodeHighlighted(highlight: Highlight | null, node: string): boolean {
  return highlight === null || highlight.nodes.has(node);
}

/** Returns whether a link direction is highlighted, either explicitly or because both of its nodes are highlighted. */
export function isDirectionHighlighted(
  highlight: Highlight | null,
  from: string,
  to: string,
): boolean {
  return (
    highlight === null ||
    highlight.ways.has(`${from}>${to}`) ||
    (!highlight.only && highlight.nodes.has(from) && highlight.nodes.has(to))
  );
}

export function isPairHighlighted(highlight: Highlight | null, a: string, b: string): boolean {
  return isDirectionHighlighted(highlight, a, b) || isDirectionHighlighted(highlight, b, a);
}

/** Returns the palette for links and messages that aren't highlighted. */
export const dimPalette = dimmer(DIM_AMOUNT);
/** Returns the palette for nodes that aren't highlighted. */
export const dimNodePalette = dimmer(NODE_DIM_AMOUNT);

/** Creates a cached function that blends every color of a palette into the background. */
function dimmer(amount: number): (palette: Palette) => Palette {
  const cache = new WeakMap<Palette, Palette>();
  return (palette) => {
    const known = cache.get(palette);
    if (known) return known;
    const { paper } = palette;
    const fade = <T>(value: T): T =>
      typeof value === "string"
        ? (mix(value, paper, amount) as T)
        : Array.isArray(value)
          ? (value.map(fade) as T)
          : (Object.fromEntries(
              Object.entries(value as object).map(([k, v]) => [k, fade(v)]),
            ) as T);
    const { text, mono, opacity, paper: _, ...colors } = palette;
    const faded: Palette = { ...fade(colors), paper, text, mono, opacity: opacity - amount };
    cache.set(palette, faded);
    return faded;
  };
}
