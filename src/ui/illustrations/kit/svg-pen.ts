/** Lets the canvas's code for people and animals draw SVG, so that a character looks the same in an illustration. */
import { createElement, type ReactElement } from "react";
import { CHARACTER_COLORS } from "../../canvas/colors.ts";
import type { Box, Point } from "../../canvas/geometry.ts";
import type { CharacterPen, Paint } from "../../canvas/kit/pen.ts";
import { color, EDGE, hueOf, mixIn, SHADOW, SURFACE } from "./colors.ts";

const PALETTE = {
  ...CHARACTER_COLORS,
  edge: EDGE,
  surface: SURFACE,
  shadow: SHADOW,
  terms: Array.from({ length: 8 }, (_, i) => ({ fill: color(hueOf(i + 1)) })),
};

/** Returns the shapes that `draw` makes. */
export function sketch(draw: (pen: CharacterPen) => void): ReactElement[] {
  const shapes: ReactElement[] = [];
  const transforms = [""];
  const add = (
    tag: string,
    geometry: object,
    { fill = "none", stroke, width = 2 }: Paint,
  ): void => {
    const transform = transforms.join(" ").trim() || undefined;
    const style = { fill, stroke, strokeWidth: width };
    shapes.push(createElement(tag, { key: shapes.length, ...geometry, transform, style }));
  };
  const pen: CharacterPen = {
    palette: PALETTE,
    ctx: {
      save: () => transforms.push(""),
      restore: () => transforms.pop(),
      scale: (x: number, y: number) => (transforms[transforms.length - 1] += ` scale(${x} ${y})`),
    },
    tint: mixIn,
    at({ x, y }: Point, scale: number, inside: () => void): void {
      transforms.push(`translate(${x} ${y}) scale(${scale})`);
      inside();
      transforms.pop();
    },
    rect: (box: Box, rx: number, paint: Paint) => add("rect", { ...box, rx }, paint),
    disc: (cx: number, cy: number, r: number, paint: Paint) => add("circle", { cx, cy, r }, paint),
    oval: (cx: number, cy: number, rx: number, ry: number, paint: Paint) =>
      add("ellipse", { cx, cy, rx, ry }, paint),
    path: (d: string, paint: Paint) => add("path", { d }, paint),
  };
  draw(pen);
  return shapes;
}
