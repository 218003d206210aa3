import { useLayoutEffect, useRef } from "react";
import { copyWithoutControls } from "./copy-without-controls.ts";
import styles from "./PictureLegend.module.css";

/** The usual room for a sample, in CSS pixels. It gets more if its text would otherwise be too small. */
const [WIDTH, HEIGHT] = [72, 38];
const MIN_FONT = 13;
const MIN_STROKE = 1.5;
const MAX_SCALE = 1.25;
/** The styles that a symbol can inherit from the groups around it. */
const INHERITED = ["fill", "stroke", "stroke-width", "stroke-dasharray"];

/** Returns a picture of one part of an illustration. */
function copyOf(part: SVGGElement): SVGSVGElement {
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

/** Crops a picture to its contents, and scales it. It must be on the page. */
function fit(svg: SVGSVGElement): void {
  const box = svg.getBBox();
  const [width, height] = [box.width + 4, box.height + 4];
  const fonts = [...svg.querySelectorAll("text")].map((text) =>
    Number(text.getAttribute("font-size")),
  );
  const scale = Math.min(
    MAX_SCALE,
    Math.max(MIN_FONT / Math.min(...fonts), Math.min(WIDTH / width, HEIGHT / height)),
  );
  svg.setAttribute("viewBox", [box.x - 2, box.y - 2, width, height].join(" "));
  // A long arrow or bar shrinks so much that its lines would vanish.
  if (scale < 0.5)
    for (const shape of svg.querySelectorAll<SVGElement>(":not(g)")) {
      const stroke = Number.parseFloat(getComputedStyle(shape).strokeWidth);
      shape.style.strokeWidth = `${Math.max(MIN_STROKE, stroke * scale)}px`;
      shape.style.vectorEffect = "non-scaling-stroke";
    }
  svg.style.width = `${width * scale}px`;
}

interface SampleProps {
  readonly parts: readonly SVGGElement[];
  /** Whether to keep the current copy, so that nothing moves beside the picture. */
  readonly isFrozen: boolean;
}

/** Shows a copy of the first of `parts`. */
export function Sample({ parts, isFrozen }: SampleProps) {
  const host = useRef<HTMLSpanElement>(null);
  // A shadow root keeps the copy's IDs and data attributes from being mistaken for the original's.
  const root = useRef<ShadowRoot>(null);
  const copied = useRef("");
  useLayoutEffect(() => {
    if (!parts[0] || (isFrozen && root.current)) return;
    // Measuring a copy forces a layout, so an unchanged symbol keeps the one that it has.
    if (parts[0].innerHTML === copied.current) return;
    copied.current = parts[0].innerHTML;
    root.current ??= host.current!.attachShadow({ mode: "closed" });
    const svg = copyOf(parts[0]);
    root.current.replaceChildren(svg);
    fit(svg);
  }, [parts, isFrozen]);
  return <span ref={host} inert className={styles.sample} />;
}
