/** The thumbnail on each lesson's card: a small SVG in the theme's colors. Only the home page loads this module. */
const found = import.meta.glob<string>("/src/lessons/*/picture.svg", {
  query: "?raw",
  import: "default",
  eager: true,
});

/** Returns the lesson's thumbnail as SVG markup, or null if it has none. */
export function pictureOf(lesson: string): string | null {
  return found[`/src/lessons/${lesson}/picture.svg`] ?? null;
}
