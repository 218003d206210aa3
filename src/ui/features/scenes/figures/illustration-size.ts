import type { Size } from "../../../illustrations/kit/drawing.ts";

/** A size whose text is legible beats a larger one if it covers at least this fraction of that one's area. */
const MIN_COVER = 0.7;

/**
 * Picks the one of a drawing's sizes that fills the most of the room, which is in CSS pixels. It avoids one that would
 * have to shrink, because its text would be too small. `scale` is the number of pixels per unit.
 */
export function fitSize(sizes: readonly Size[], room: Size): { size: Size; scale: number } {
  const fits = sizes
    .map((size) => {
      const scale = Math.max(0, Math.min(room[0] / size[0], room[1] / size[1]));
      return { size, scale, area: size[0] * size[1] * scale * scale };
    })
    .toSorted((a, b) => b.area - a.area);
  const close = fits.filter(({ area }) => area >= MIN_COVER * fits[0]!.area);
  const legible = close.filter(({ scale }) => scale >= 0.97);
  const lessShrunk = close.find(({ scale }) => scale > 1.2 * fits[0]!.scale);
  // The widest size has the most detail.
  const { size, scale } =
    legible.toSorted((a, b) => b.size[0] - a.size[0])[0] ?? lessShrunk ?? fits[0]!;
  return { size, scale };
}
