import { textWidth } from "../../canvas/kit/text-widths.ts";

export { forgetTextWidths } from "../../canvas/kit/text-widths.ts";

let ruler: CanvasRenderingContext2D | undefined;
let family = "";

/** Returns the width of a text in the page's font, in CSS pixels. */
export function measureText(text: string, size: number, weight: number): number {
  return textWidth(text, size, weight, () => {
    ruler ??= document.createElement("canvas").getContext("2d")!;
    // On a slow connection, the page's elements start out in a system font, but this property never changes.
    family ||= getComputedStyle(document.documentElement).getPropertyValue("--font-text");
    ruler.font = `${weight} ${size}px ${family}`;
    return ruler.measureText(text).width;
  });
}
