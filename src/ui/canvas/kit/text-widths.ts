/** Caches text widths for the canvas and the illustrations, which measure the same labels in every frame. */

const MAX_CACHED = 5_000;
const widths = new Map<string, number>();

/** Returns the width of a text in the page's font, in CSS pixels. It calls `measure` only if the width isn't known. */
export function textWidth(
  text: string,
  size: number,
  weight: number,
  measure: () => number,
): number {
  const key = `${weight} ${size} ${text}`;
  let width = widths.get(key);
  if (width === undefined) {
    if (widths.size >= MAX_CACHED) widths.clear();
    widths.set(key, (width = measure()));
  }
  return width;
}

/** Discards the cached text widths, which are wrong once a font has loaded. */
export function forgetTextWidths(): void {
  widths.clear();
}
