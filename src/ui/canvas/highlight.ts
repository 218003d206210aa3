/** Tracks which nodes and link directions a lesson's scene highlights. Other links and messages are dimmed. */
import { mix } from "./rgb.ts";
import type { Palette } from "./colors.ts";
import { boxAround } from "./geometry.ts";
import type { Pen } from "./kit/pen.ts";
import type { Layout, NodePosition } from "./layout.ts";

export interface Highlight {
  readonly nodes: ReadonlySet<string>;
  /** The highlighted link directions, such as `n1>n2`. */
  readonly ways: ReadonlySet<string>;
  /**
   * If true, only the link directions in `ways` are highlighted. If false, any link between two highlighted nodes is
   * highlighted too.
   */
  readonly only: boolean;
  /** Set while the opening card introduces the nodes. */
  readonly introduces?: boolean;
}

/** How far the color of a dimmed link or message is blended into the background, from 0 to 1. */
const DIM_AMOUNT = 0.42;

/**
 * Returns the nodes that get a spotlight. If all of them are highlighted, none stands out, so none gets one. The same
 * goes for a whole group of servers, unless the opening card is introducing them.
 */
export function spotlitNodes(highlight: Highlight | null, { positions }: Layout): NodePosition[] {
  if (!highlight) return [];
  const all = [...positions.values()];
  const isLit = ({ id }: NodePosition): boolean => highlight.nodes.has(id);
  const servers = all.filter(({ client }) => !client);
  return (servers.length > 2 && !highlight.introduces ? servers : all).every(isLit)
    ? []
    : all.filter(isLit);
}

/** Draws a glow behind a node. It fades out above the node's name or status line, which clears its background. */
export function drawSpotlight(pen: Pen, { x, box, anatomy, scale }: NodePosition): void {
  const reach = (anatomy?.detail === "full" ? 17 : 10) * scale;
  const { spotlight } = pen.palette;
  if (anatomy && !anatomy.slots.name)
    return pen.glow(box, (anatomy.kind === "database" ? 26 : 10) * scale, reach, spotlight);
  const y = box.y + box.height / 2 - (anatomy ? reach / 2 : 0);
  const size = box.height;
  pen.glow(boxAround({ x, y }, Math.max(size, box.width), size), size, reach, spotlight);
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

/** Returns whether a message is highlighted. Unless the highlight lists its links, all that its nodes send is. */
export function isMessageHighlighted(
  highlight: Highlight | null,
  { from, to }: { readonly from: string; readonly to: string },
): boolean {
  return (
    isDirectionHighlighted(highlight, from, to) || (!highlight!.only && highlight!.nodes.has(from))
  );
}

export function isPairHighlighted(highlight: Highlight | null, a: string, b: string): boolean {
  return isDirectionHighlighted(highlight, a, b) || isDirectionHighlighted(highlight, b, a);
}

const dimmed = new WeakMap<Palette, Palette>();

/** Returns the palette for links and messages that aren't highlighted, with every color blended into the background. */
export function dimPalette(palette: Palette): Palette {
  const known = dimmed.get(palette);
  if (known) return known;
  const { text, mono, paper, ...colors } = palette;
  const fade = <T>(value: T): T =>
    typeof value === "string"
      ? (mix(value, paper, DIM_AMOUNT) as T)
      : Array.isArray(value)
        ? (value.map(fade) as T)
        : (Object.fromEntries(Object.entries(value as object).map(([k, v]) => [k, fade(v)])) as T);
  const faded: Palette = { ...fade(colors), paper, text, mono };
  dimmed.set(palette, faded);
  return faded;
}
