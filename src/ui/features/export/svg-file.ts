/** Creates self-contained image files that look the same on any machine. */
import mono from "@fontsource-variable/atkinson-hyperlegible-mono/files/atkinson-hyperlegible-mono-latin-wght-normal.woff2?inline";
import text from "@fontsource-variable/atkinson-hyperlegible-next/files/atkinson-hyperlegible-next-latin-wght-normal.woff2?inline";

const FONTS = Object.entries({ Next: text, Mono: mono })
  .map(
    ([name, url]) =>
      `@font-face{font-family:"Atkinson Hyperlegible ${name} Variable";font-weight:200 800;src:url(${url})}`,
  )
  .join("");

/** Characters that XML doesn't allow. They can appear in values that clients write. */
const NOT_XML = /[^\t\n\r -\uD7FF\uE000-\uFFFD\u{10000}-\u{10FFFF}]/gu;

/** Returns the SVG as a file with the page's fonts embedded. */
export function svgFile(svg: string): Blob {
  const whole = svg.replace(/<\/svg>\s*$/, `<style>${FONTS}</style></svg>`);
  return new Blob([whole.replaceAll(NOT_XML, "\uFFFD")], { type: "image/svg+xml" });
}

/** Rasterizes an SVG file to a PNG at twice the screen's resolution. */
export async function pngFile(svg: Blob): Promise<Blob> {
  const image = new Image();
  image.src = URL.createObjectURL(svg);
  await image.decode().finally(() => URL.revokeObjectURL(image.src));
  const scale = 2 * devicePixelRatio;
  const canvas = new OffscreenCanvas(image.width * scale, image.height * scale);
  canvas.getContext("2d")!.drawImage(image, 0, 0, canvas.width, canvas.height);
  return canvas.convertToBlob();
}
