import { copyWithoutControls } from "./copy-without-controls.ts";

/** The styles that a symbol can inherit from the groups around it. */
const INHERITED = ["fill", "stroke", "stroke-width", "stroke-dasharray"];

/** Returns a picture of one part of an illustration, as it looks right now. */
export function sampleOf(part: SVGGElement): SVGSVGElement {
  const copy = copyWithoutControls(part);
  for (const name of INHERITED) {
    const source = part.closest<SVGElement>(`g[${name}], g[style*="${name}:"]`);
    if (source)
      copy.style.setProperty(
        name,
        source.style.getPropertyValue(name) || source.getAttribute(name),
      );
  }
  const svg = document.createElementNS("http://www.w3.org/2000/svg", "svg");
  svg.style.cssText = "display: block; max-width: 100%";
  svg.append(copy);
  return svg;
}
