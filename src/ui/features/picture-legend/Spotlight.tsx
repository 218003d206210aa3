import { useEffect, useId, useState } from "react";
import { createPortal } from "react-dom";
import styles from "./PictureLegend.module.css";

/** Returns an element's place in the window, with a margin, in CSS pixels. */
function areaOf(element: Element, margin: number) {
  const { x, y, width, height } = element.getBoundingClientRect();
  return { x: x - margin, y: y - margin, width: width + 2 * margin, height: height + 2 * margin };
}

function measure(parts: readonly SVGGElement[]) {
  const drawn = parts.filter((part) => part.isConnected);
  const pictures = new Set(drawn.map((part) => part.closest("[data-illustration]")!));
  return {
    pictures: [...pictures].map((picture) => areaOf(picture, 0)),
    holes: drawn.map((part) => areaOf(part, 5)),
  };
}

/** Outlines some parts of the pictures on the stage, and fades the rest. It follows the parts as they move. */
export function Spotlight({ parts }: { readonly parts: readonly SVGGElement[] }) {
  const mask = useId();
  const [{ pictures, holes }, setAreas] = useState(() => measure(parts));
  useEffect(() => {
    const follow = (): void => {
      const next = measure(parts);
      setAreas((areas) => (JSON.stringify(areas) === JSON.stringify(next) ? areas : next));
    };
    follow();
    const timer = setInterval(follow, 100);
    return () => clearInterval(timer);
  }, [parts]);
  return createPortal(
    <svg data-spotlight aria-hidden="true" className={styles.spotlight}>
      <mask id={mask}>
        {pictures.map((area, i) => (
          <rect key={i} {...area} rx={8} fill="white" />
        ))}
        {holes.map((area, i) => (
          <rect key={i} {...area} rx={10} fill="black" />
        ))}
      </mask>
      <rect width="100%" height="100%" mask={`url(#${mask})`} className={styles.veil} />
      <g className={styles.outlines}>
        {holes.map((area, i) => (
          <rect key={i} {...area} rx={10} />
        ))}
      </g>
    </svg>,
    document.body,
  );
}
