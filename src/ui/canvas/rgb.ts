/** Reads and blends the canvas's colors. They have only two spellings, and D3's parser for the rest is 4 kB gzipped. */

/** Red, green, and blue, each from 0 to 255. */
export type Channels = readonly number[];

/** Reads an opaque color that is written as `#rgb`, `#rrggbb`, or `rgb(…)`, as computed styles are. */
export function channelsOf(color: string): Channels {
  if (!color.startsWith("#")) return (color.match(/[\d.]+/g) ?? []).slice(0, 3).map(Number);
  const digits = color.length === 4 ? color.replaceAll(/\w/g, "$&$&") : color;
  return [1, 3, 5].map((start) => Number.parseInt(digits.slice(start, start + 2), 16));
}

export function formatRgb(channels: Channels): string {
  return `rgb(${channels.map(Math.round).join(", ")})`;
}

/** Returns the color that is the fraction `amount` of the way from one color to another. */
export function mix(from: string, to: string, amount: number): string {
  const end = channelsOf(to);
  return formatRgb(channelsOf(from).map((start, i) => start + amount * (end[i]! - start)));
}
