/** The thumbnail on each lesson's card: a small SVG in the theme's colors. Only the home page loads this module. */
import shapes from "./picture-shapes.svg?raw";

/** The definitions of the shapes that thumbnails use. A page that shows thumbnails must include this markup once. */
export const PICTURE_SHAPES: string = shapes;

const found = import.meta.glob<string>("/src/lessons/*/picture.svg", {
  query: "?raw",
  import: "default",
  eager: true,
});

/** Returns the lesson's thumbnail as SVG markup, or null if it has none. */
export function pictureOf(lesson: string): string | null {
  return found[`/src/lessons/${lesson}/picture.svg`] ?? null;
}
