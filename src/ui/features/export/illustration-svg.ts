import { readSvg } from "../../../loading/download.ts";
import { copyWithoutControls } from "../picture-legend/copy-without-controls.ts";

const COLORS = ["fill", "stroke", "stop-color"];
const OTHER_STYLES = [
  "opacity",
  "fill-opacity",
  "stroke-opacity",
  "stroke-width",
  "stroke-dasharray",
  "stroke-linecap",
  "stroke-linejoin",
  "font-family",
];

/** Rewrites a mixed color as `rgb()`, which programs other than browsers can read too. */
function toRgb(color: string): string {
  const [, ...channels] = /^color\(srgb (\S+) (\S+) (\S+)\)$/.exec(color) ?? [];
  if (channels.length === 0) return color;
  return `rgb(${channels.map((channel) => Math.round(255 * Number(channel))).join()})`;
}

/** Returns the attributes that make an element look the same without the page's styles. */
function attributesOf(element: SVGElement): (readonly [name: string, value: string])[] {
  const style = getComputedStyle(element);
  return [
    ...COLORS.map((name) => [name, toRgb(style.getPropertyValue(name))] as const),
    ...OTHER_STYLES.map((name) => [name, style.getPropertyValue(name)] as const),
    ...(element.style.transform ? [["transform", style.transform] as const] : []),
  ];
}

/** Returns the markup of an illustration that is on the page, with the theme's colors and its emblems embedded. */
export async function illustrationSvg(picture: SVGSVGElement): Promise<string> {
  const partsOf = (root: SVGElement) => [...root.querySelectorAll<SVGElement>("*")];
  const attributes = partsOf(picture).map(attributesOf);
  const styled = picture.cloneNode(true) as SVGSVGElement;
  for (const [i, part] of partsOf(styled).entries())
    for (const [name, value] of attributes[i]!) {
      part.setAttribute(name, value);
      part.style.removeProperty(name);
      part.style.removeProperty("transition-duration");
    }
  const copy = copyWithoutControls(styled);
  for (const { href } of copy.querySelectorAll("image"))
    if (!href.baseVal.startsWith("data:")) href.baseVal = await readSvg(href.baseVal);
  return new XMLSerializer().serializeToString(copy);
}
