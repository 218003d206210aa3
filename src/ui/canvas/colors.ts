/** Resolves the theme's CSS tokens to colors that a canvas can use. */
import {
  valueColor,
  type Ink,
  type PacketFrame,
  type NodeFrame,
} from "../../worker/messages/frame.ts";
import { channelsOf, formatRgb, mix } from "./rgb.ts";

export type Tone = NodeFrame["view"]["tone"];
export type Glyph = PacketFrame["view"]["glyph"];

export interface Palette {
  /** The background of the canvas. */
  readonly paper: string;
  readonly sunken: string;
  /** The color behind a highlighted node. */
  readonly spotlight: string;
  /** The outline color of bodies. */
  readonly edge: string;
  readonly link: string;
  readonly shadow: string;
  readonly good: string;
  readonly warning: string;
  /** The skin and hair colors of each person, and the color of their eyes and mouth. */
  readonly skin: readonly string[];
  readonly hair: readonly string[];
  readonly face: string;
  /** The colors of animals. */
  readonly coats: Readonly<
    Record<"brown" | "tan" | "cream" | "gray" | "orange" | "yellow" | "green" | "pink", string>
  >;
  readonly surface: string;
  readonly raised: string;
  readonly line: string;
  readonly lineSoft: string;
  readonly ink: string;
  readonly ink2: string;
  readonly ink3: string;
  readonly act: string;
  readonly broken: string;
  /** The color of the band along a partition boundary. */
  readonly brokenSoft: string;
  readonly unknown: string;
  readonly unknownSoft: string;
  /** The colors of node outlines and messages. */
  readonly tone: Readonly<Record<Tone, string>>;
  /** The fill colors of node bodies. */
  readonly body: Readonly<Record<Tone, string>>;
  readonly hairline: string;
  readonly dot: string;
  readonly terms: readonly TermColor[];
  /** The color of a data cell (such as a stored value) that has no term, epoch, or view number. */
  readonly neutral: TermColor;
  readonly text: string;
  readonly mono: string;
}

export interface TermColor {
  readonly fill: string;
  /** A text color that is readable on `fill`. */
  readonly ink: string;
  /**
   * A pale version of `fill`, for the background of an entry that isn't final yet, such as an uncommitted log entry.
   */
  readonly faint: string;
  /** The color of outlines and other thin shapes, which need more contrast with the background than a fill does. */
  readonly edge: string;
}

/** The colors of people and animals, which are the same in both themes. */
export const CHARACTER_COLORS: Pick<Palette, "skin" | "hair" | "face" | "coats"> = {
  skin: ["#f2c9a5", "#b9794f", "#e0a87c", "#9a6644", "#a8704a", "#f6d3b6", "#f0cfae", "#cf9566"],
  hair: ["#5a3825", "#2b2826", "#b5651d", "#34343d", "#26201f", "#a8482a", "#e3bb5e", "#4a3226"],
  face: "#222222",
  coats: {
    brown: "#a9744f",
    tan: "#cfa36b",
    cream: "#fbf3e4",
    gray: "#aab0b8",
    orange: "#ee9440",
    yellow: "#f7d95c",
    green: "#7cc36a",
    pink: "#f4b3bd",
  },
};

const TONES: Readonly<Record<Tone, string>> = {
  // The page's `--leader` is dark enough for text, which makes it brown as a fill or a line.
  leader: "--term-2",
  follower: "--follower",
  candidate: "--candidate",
  crashed: "--crashed",
  traitor: "--traitor",
  client: "--client",
  plain: "--ink-2",
};

/**
 * Reads a theme's colors from its CSS custom properties. Reading a property directly would return unresolved text such
 * as `light-dark(…)`, so this applies each one to a temporary element and reads the computed color.
 */
export function readPalette(element: HTMLElement, dark: boolean): Palette {
  const probe = document.createElement("span");
  probe.style.colorScheme = dark ? "dark" : "light";
  element.append(probe);
  const read = (token: string): string => {
    probe.style.color = `var(${token})`;
    return getComputedStyle(probe).color;
  };
  const surface = read("--surface");
  const ink3 = read("--ink-3");
  const line = read("--line");
  const broken = read("--broken");
  const tone = Object.fromEntries(
    Object.entries(TONES).map(([name, token]) => [name, read(token)]),
  ) as Record<Tone, string>;
  const body = Object.fromEntries(
    Object.entries(tone).map(([name, color]) => [name, mix(surface, color, dark ? 0.17 : 0.13)]),
  ) as Record<Tone, string>;
  const inks = [read("--ink"), surface, "#ffffff", "#0b0e12"];
  const color = (fill: string, strength: number): TermColor => ({
    fill,
    ink: bestContrast(fill, inks),
    faint: mix(surface, fill, strength),
    edge: fill,
  });
  const paper = read("--paper");
  const palette: Palette = {
    paper,
    sunken: read("--sunken"),
    spotlight: read("--spotlight"),
    edge: read("--edge"),
    link: mix(paper, ink3, 0.52),
    shadow: mix(paper, "#000", dark ? 0.45 : 0.09),
    good: read("--holds"),
    warning: read("--leader"),
    ...CHARACTER_COLORS,
    surface,
    raised: read("--raised"),
    line,
    lineSoft: read("--line-soft"),
    ink: read("--ink"),
    ink2: read("--ink-2"),
    ink3,
    act: read("--act"),
    broken,
    brokenSoft: mix(paper, broken, dark ? 0.16 : 0.12),
    unknown: read("--unknown"),
    unknownSoft: mix(surface, read("--unknown"), dark ? 0.16 : 0.14),
    tone,
    body,
    hairline: mix(line, ink3, dark ? 0.28 : 0.3),
    dot: mix(surface, ink3, dark ? 0.2 : 0.24),
    terms: Array.from({ length: 8 }, (_, i) => {
      const edge = read(`--term-${i + 1}`);
      return { ...color(dark ? edge : fillFor(edge), 0.18), edge };
    }),
    neutral: { ...color(mix(surface, ink3, dark ? 0.42 : 0.3), 0.35), edge: ink3 },
    text: family(element, "--font-text", "system-ui, sans-serif"),
    mono: family(element, "--font-mono", "ui-monospace, monospace"),
  };
  probe.remove();
  return palette;
}

function family(element: HTMLElement, token: string, otherwise: string): string {
  return getComputedStyle(element).getPropertyValue(token).trim() || otherwise;
}

/** Returns the color of a term, epoch, or view number. */
export function termColor(palette: Palette, epoch: number | undefined): TermColor {
  if (epoch === undefined) return palette.neutral;
  return palette.terms[(((epoch - 1) % 8) + 8) % 8] ?? palette.neutral;
}

/** Returns the color of a value (a string) or of a term (a number). */
export function inkColor(palette: Palette, ink: Ink | undefined): TermColor {
  return termColor(palette, typeof ink === "string" ? valueColor(ink) : ink);
}

export function toneOf(frame: NodeFrame): Tone {
  if (frame.status === "crashed") return "crashed";
  return frame.traitor === null ? frame.view.tone : "traitor";
}

/** Returns the role to show for a node, which is `down` if it has crashed and `traitor` if it's Byzantine. */
export function roleOf(frame: NodeFrame): string {
  if (frame.status === "crashed") return "down";
  // A Byzantine node doesn't follow the protocol, so ignore the role that it reports.
  return frame.traitor === null ? frame.view.role : "traitor";
}

/** Returns the color in `inks` that has the highest WCAG contrast ratio against the background. */
export function bestContrast(background: string, inks: readonly string[]): string {
  const under = luminance(background);
  let best = inks[0] ?? "#000";
  let max = 0;
  for (const ink of inks) {
    const over = luminance(ink);
    const ratio = (Math.max(under, over) + 0.05) / (Math.min(under, over) + 0.05);
    if (ratio > max) [best, max] = [ink, ratio];
  }
  return best;
}

/** Returns a color itself if white text is readable on it. Otherwise, it's brightened to go under dark text. */
export function fillFor(color: string): string {
  if (1.05 / (luminance(color) + 0.05) >= 4.5) return color;
  const bright = formatRgb(channelsOf(color).map((value) => Math.min(255, value * 1.14)));
  return mix(bright, "#fff", 0.34);
}

/** Returns a color's WCAG relative luminance, from 0 to 1. */
export function luminance(color: string): number {
  const [r = 0, g = 0, b = 0] = channelsOf(color);
  const part = (value: number): number => {
    const fraction = value / 255;
    return fraction <= 0.04045 ? fraction / 12.92 : ((fraction + 0.055) / 1.055) ** 2.4;
  };
  return 0.2126 * part(r) + 0.7152 * part(g) + 0.0722 * part(b);
}
