import { useLayoutEffect, useRef } from "react";
import styles from "./PictureLegend.module.css";

/** The usual room for a sample, in CSS pixels. It gets more if its text would otherwise be too small. */
const [WIDTH, HEIGHT] = [72, 34];
const MIN_FONT = 13;
const MIN_STROKE = 1.5;
const MAX_SCALE = 1.25;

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

/** Shows a picture of a symbol, from `sampleOf`. */
export function Sample({ sample }: { readonly sample: SVGSVGElement }) {
  const host = useRef<HTMLSpanElement>(null);
  // A shadow root keeps the copy's IDs and data attributes from being mistaken for the original's.
  const root = useRef<ShadowRoot>(null);
  useLayoutEffect(() => {
    root.current ??= host.current!.attachShadow({ mode: "closed" });
    const svg = sample.cloneNode(true) as SVGSVGElement;
    root.current.replaceChildren(svg);
    fit(svg);
  }, [sample]);
  return <span ref={host} inert className={styles.sample} />;
}
