/** The drawing primitives of the kit. A pen also records where it has written, so that other things can avoid the text. */
import { mix } from "../rgb.ts";
import type { Countdown, Ink, Severity } from "../../../worker/messages/frame.ts";
import { inkColor, type Palette } from "../colors.ts";
import { circle, type DrawContext } from "../draw-context.ts";
import { grow, type Box, type Point } from "../geometry.ts";
import { textWidth } from "./text-widths.ts";

/** The smallest font size on the canvas, in px. */
export const MIN_FONT_SIZE = 13;
/** The default font weight. */
const WEIGHT = 680;
export const DASHED = [4, 3];

export interface Paint {
  readonly fill?: string | undefined;
  readonly stroke?: string | undefined;
  /** The line width. Defaults to 2. */
  readonly width?: number;
  readonly dash?: number[] | undefined;
}

export interface TextStyle {
  readonly size?: number;
  readonly weight?: number;
  readonly color?: string;
  readonly align?: "left" | "center";
  /** The width beyond which the text is cut off with an ellipsis. */
  readonly max?: number;
  /** Clears the background first, so that a link that passes behind the text is interrupted. */
  readonly plate?: boolean;
}

/** An area that has a tooltip. */
export interface Sign extends Box {
  readonly description: string;
}

/** A part that moves with time: a countdown ring, or the hands of the node's clock. */
export interface Dial extends Point {
  readonly r: number;
  readonly color: string;
  readonly shows: { readonly countdown: Countdown; readonly span?: number | undefined } | "clock";
}

const MAX_CACHED = 5_000;
const tints = new Map<string, string>();
const outlines = new Map<string, readonly (readonly [string, number[]])[]>();

/** The part of a pen that draws people and animals. An illustration has one that draws SVG. */
export interface CharacterPen extends Pick<Pen, "tint" | "at" | "rect" | "disc" | "oval" | "path"> {
  readonly ctx: Pick<DrawContext, "save" | "restore" | "scale">;
  readonly palette: Pick<
    Palette,
    "skin" | "hair" | "face" | "coats" | "edge" | "surface" | "shadow"
  > & {
    readonly terms: readonly { readonly fill: string }[];
  };
}

export class Pen {
  readonly plates: Box[] = [];
  readonly signs: Sign[] = [];
  readonly dials: Dial[] = [];
  private font = "";

  constructor(
    readonly ctx: DrawContext,
    readonly palette: Palette,
  ) {}

  /** Returns a color mixed into the surface color. `share` goes from 0 (none of it) to 1. */
  tint(color: string, share: number): string {
    const key = `${this.palette.surface}${color}${share}`;
    if (!tints.has(key)) tints.set(key, mix(this.palette.surface, color, share));
    return tints.get(key)!;
  }

  colorOf(severity: Severity = "plain"): string {
    const { ink2, good, warning, broken } = this.palette;
    return { plain: ink2, good, warning, bad: broken }[severity];
  }

  /** Draws with the origin moved to a point and everything scaled. */
  at({ x, y }: Point, scale: number, draw: () => void): void {
    const { ctx, font } = this;
    ctx.save();
    ctx.translate(x, y);
    ctx.scale(scale, scale);
    ctx.lineCap = "round";
    ctx.lineJoin = "round";
    draw();
    ctx.restore();
    this.font = font;
  }

  /** Fills and strokes the current path. */
  paint({ fill, stroke, width = 2, dash }: Paint): void {
    const { ctx } = this;
    if (fill !== undefined) {
      ctx.fillStyle = fill;
      ctx.fill();
    }
    if (stroke === undefined) return;
    ctx.strokeStyle = stroke;
    ctx.lineWidth = width;
    if (dash) {
      ctx.lineCap = "butt";
      ctx.setLineDash(dash);
    }
    ctx.stroke();
    if (dash) {
      ctx.lineCap = "round";
      ctx.setLineDash([]);
    }
  }

  rect({ x, y, width, height }: Box, round: number, paint: Paint): void {
    this.ctx.beginPath();
    this.ctx.roundRect(x, y, width, height, Math.min(round, width / 2, height / 2));
    this.paint(paint);
  }

  disc(x: number, y: number, r: number, paint: Paint): void {
    this.ctx.beginPath();
    circle(this.ctx, x, y, r);
    this.paint(paint);
  }

  oval(x: number, y: number, rx: number, ry: number, paint: Paint): void {
    const [cx, cy] = [rx * 0.5523, ry * 0.5523];
    const { ctx } = this;
    ctx.beginPath();
    ctx.moveTo(x + rx, y);
    ctx.bezierCurveTo(x + rx, y + cy, x + cx, y + ry, x, y + ry);
    ctx.bezierCurveTo(x - cx, y + ry, x - rx, y + cy, x - rx, y);
    ctx.bezierCurveTo(x - rx, y - cy, x - cx, y - ry, x, y - ry);
    ctx.bezierCurveTo(x + cx, y - ry, x + rx, y - cy, x + rx, y);
    this.paint(paint);
  }

  /** Draws SVG path data that uses only the absolute commands M, L, Q, C, and Z, with one command per segment. */
  path(data: string, paint: Paint): void {
    const { ctx } = this;
    ctx.beginPath();
    for (const [command, [a = 0, b = 0, c = 0, d = 0, e = 0, f = 0]] of parse(data)) {
      if (command === "M") ctx.moveTo(a, b);
      else if (command === "L") ctx.lineTo(a, b);
      else if (command === "Q") ctx.quadraticCurveTo(a, b, c, d);
      else if (command === "C") ctx.bezierCurveTo(a, b, c, d, e, f);
      else ctx.closePath();
    }
    this.paint(paint);
  }

  cross(x: number, y: number, half: number, stroke: string, width = 2.4): void {
    const { ctx } = this;
    ctx.beginPath();
    ctx.moveTo(x - half, y - half);
    ctx.lineTo(x + half, y + half);
    ctx.moveTo(x + half, y - half);
    ctx.lineTo(x - half, y + half);
    this.paint({ stroke, width });
  }

  measure(text: string, { size = MIN_FONT_SIZE, weight = WEIGHT }: TextStyle = {}): number {
    return textWidth(text, size, weight, () => {
      this.setFont(size, weight);
      return this.ctx.measureText(text).width;
    });
  }

  /** Shortens text with an ellipsis until it's at most `style.max` wide. */
  shorten(text: string, style: TextStyle): string {
    const { max = Infinity } = style;
    const whole = this.measure(text, style);
    if (whole <= max) return text;
    for (let length = Math.floor((text.length * max) / whole); length > 0; length--) {
      const shorter = `${text.slice(0, length).trimEnd()}…`;
      if (this.measure(shorter, style) <= max) return shorter;
    }
    return "";
  }

  /** Breaks text at a space into at most `count` lines. The last line may still be too wide. */
  wrap(text: string, count: number, style: TextStyle & { readonly max: number }): string[] {
    if (count < 2 || this.measure(text, style) <= style.max) return [text];
    const words = text.split(" ");
    let taken = 1;
    while (this.measure(words.slice(0, taken + 1).join(" "), style) <= style.max) taken++;
    return [words.slice(0, taken).join(" "), words.slice(taken).join(" ")].filter(Boolean);
  }

  /** Writes one line of text whose vertical center is at `y`. */
  text(text: string, x: number, y: number, style: TextStyle = {}): void {
    const { ctx, palette } = this;
    const { size = MIN_FONT_SIZE, weight = WEIGHT, color = palette.ink, align = "center" } = style;
    const shown = this.shorten(text, style);
    if (shown === "") return;
    const width = this.measure(shown, style);
    const left = align === "left" ? x : x - width / 2;
    const box = { x: left - 3, y: y - size * 0.6, width: width + 6, height: size * 1.2 };
    if (style.plate) this.plate(box);
    if (shown !== text) this.sign(box, text);
    this.setFont(size, weight);
    ctx.fillStyle = color;
    ctx.textAlign = "left";
    ctx.textBaseline = "alphabetic";
    ctx.fillText(shown, left, y + size * 0.35);
  }

  /** Clears an area to the background color, and keeps messages away from it. */
  plate(box: Box): void {
    this.rect(box, 3, { fill: this.palette.paper });
    this.plates.push(box);
  }

  /** Draws a place that holds nothing yet. It has no outline, because dashes mean that something is pending. */
  vacancy(box: Box, round: number): void {
    this.ctx.globalAlpha = 0.07;
    this.rect(box, round, { fill: this.palette.ink });
    this.ctx.globalAlpha = 1;
  }

  /** Draws a soft light around a box, which fades out over `reach` px. */
  glow(box: Box, round: number, reach: number, fill: string): void {
    this.ctx.globalAlpha = 0.22;
    for (let by = reach; by > 0; by -= reach / 6) this.rect(grow(box, by), round + by, { fill });
    this.ctx.globalAlpha = 1;
  }

  sign(box: Box, description: string): void {
    this.signs.push({ ...box, description });
  }

  /** Draws text in a box of its own color. A pending chip is hollow and dashed, and a faded one is pale. */
  chip(
    box: Box,
    text: string,
    ink: Ink | undefined,
    state: { readonly pending?: boolean; readonly faded?: boolean; readonly size?: number } = {},
  ): void {
    const { palette } = this;
    const color = inkColor(palette, ink);
    const round = Math.min(7, box.height * 0.28);
    if (state.pending)
      this.rect(box, round, { fill: color.faint, stroke: color.edge, width: 1.8, dash: DASHED });
    else this.rect(box, round, { fill: state.faded ? this.tint(color.fill, 0.3) : color.fill });
    this.text(text, box.x + box.width / 2, box.y + box.height / 2, {
      size: state.size ?? MIN_FONT_SIZE,
      color: state.pending || state.faded ? palette.ink : color.ink,
      max: box.width - 4,
    });
  }

  /** Selects a font, unless this pen has already selected it. */
  setFont(size = MIN_FONT_SIZE, weight = WEIGHT): void {
    const font = `${weight} ${size}px ${this.palette.text}`;
    if (font !== this.font) this.ctx.font = this.font = font;
  }
}

function parse(data: string): readonly (readonly [string, number[]])[] {
  const known = outlines.get(data);
  if (known) return known;
  const commands = [...data.matchAll(/([MLQCZ])([^MLQCZ]*)/g)].map(
    ([, command, numbers]) => [command!, numbers!.trim().split(/\s+/).map(Number)] as const,
  );
  if (outlines.size >= MAX_CACHED) outlines.clear();
  outlines.set(data, commands);
  return commands;
}
