import { useLayoutEffect, useRef, type ReactNode } from "react";
import styles from "./Figures.module.css";
import { growthOf } from "./fit.ts";

interface FitBoxProps {
  /** The outer box's class. It must set a `height` or a `max-height`. */
  readonly className: string | undefined;
  /** Called whenever the content changes. It may resize the box. */
  readonly onChange?: (box: HTMLElement) => void;
  readonly children: ReactNode;
}

/** How much the close-up in each box on the stage could grow. Two runs use the smaller factor, so that they match. */
const growths = new Map<HTMLElement, number>();

/**
 * Scales its content down when that is needed to show all of it. On the stage, it also scales a close-up up to use the
 * room. A close-up that had to give some of that back doesn't grow again, so that it doesn't pulse as its cards change.
 */
export function FitBox({ className, onChange, children }: FitBoxProps) {
  const outer = useRef<HTMLDivElement>(null);
  const inner = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const [box, content] = [outer.current!, inner.current!];
    let room = "";
    let closeUp: HTMLElement | null = null;
    const fit = (): void => {
      const { clientWidth, clientHeight } = box;
      const { scrollWidth, scrollHeight } = content;
      const scale = Math.min(1, clientWidth / scrollWidth, clientHeight / scrollHeight);
      const left = (clientWidth - scale * scrollWidth) / 2;
      content.style.transform = scale < 1 ? `translateX(${left}px) scale(${scale})` : "";
      if (room !== `${clientWidth} ${clientHeight}` || !closeUp) growths.delete(content);
      room = `${clientWidth} ${clientHeight}`;
      if (closeUp) growths.set(content, growthOf(closeUp, box, growths.get(content)));
      else Object.assign(content.style, { scale: "", transformOrigin: "" });
      const growth = Math.min(...growths.values());
      for (const { style } of growths.keys()) {
        style.scale = growth > 1 ? String(growth) : "";
        style.transformOrigin = growth > 1 ? "center" : "";
      }
    };
    const findCloseUp = (): void => {
      closeUp = content.querySelector("#stage figure:has([data-close-up])");
      onChange?.(box);
    };
    findCloseUp();
    const size = new ResizeObserver(fit);
    size.observe(box);
    size.observe(content);
    const changes = new MutationObserver(() => {
      findCloseUp();
      fit();
    });
    // An illustration can switch to another of its sizes without changing its elements.
    changes.observe(content, {
      attributeFilter: ["viewBox"],
      childList: true,
      characterData: true,
      subtree: true,
    });
    return () => {
      size.disconnect();
      changes.disconnect();
      growths.delete(content);
    };
  }, [onChange]);
  return (
    <div ref={outer} className={className} data-key-figure>
      <div ref={inner} className={styles.fitted}>
        {children}
      </div>
    </div>
  );
}
