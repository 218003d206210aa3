/** A small picture of each lesson's idea, for its card: a handful of shapes in the page's own colours. Comes with the first page alone. */
const found = import.meta.glob<string>("/src/lessons/*/picture.svg", {
  query: "?raw",
  import: "default",
  eager: true,
});

/** SVG; null for a lesson without a picture. */
export function pictureOf(lesson: string): string | null {
  return found[`/src/lessons/${lesson}/picture.svg`] ?? null;
}
