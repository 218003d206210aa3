import { useLayoutEffect, useRef, type ReactNode } from "react";
import styles from "./Figures.module.css";

interface FitBoxProps {
  /** The outer box's class. It must set a `height` or a `max-height`. */
  readonly className: string | undefined;
  readonly children: ReactNode;
}

/** Scales its content down when that is needed to show all of it. */
export function FitBox({ className, children }: FitBoxProps) {
  const outer = useRef<HTMLDivElement>(null);
  const inner = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const [box, content] = [outer.current!, inner.current!];
    const fit = (): void => {
      const { scrollWidth, scrollHeight } = content;
      const scale = Math.min(1, box.clientWidth / scrollWidth, box.clientHeight / scrollHeight);
      const left = (box.clientWidth - scale * scrollWidth) / 2;
      content.style.transform = scale < 1 ? `translateX(${left}px) scale(${scale})` : "";
    };
    const size = new ResizeObserver(fit);
    size.observe(box);
    size.observe(content);
    const changes = new MutationObserver(fit);
    changes.observe(content, { childList: true, characterData: true, subtree: true });
    return () => {
      size.disconnect();
      changes.disconnect();
    };
  }, []);
  return (
    <div ref={outer} className={className} data-key-figure>
      <div ref={inner} className={styles.fitted}>
        {children}
      </div>
    </div>
  );
}
