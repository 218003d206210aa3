import { useLayoutEffect, useRef, type ReactNode } from "react";
import styles from "./kit.module.css";

export interface Place {
  readonly x?: number;
  readonly y?: number;
}

interface AtProps extends Place {
  readonly scale?: number;
  /** The clockwise rotation, in degrees. */
  readonly rotate?: number;
  readonly opacity?: number;
  readonly children: ReactNode;
}

/** Moves that follow each other within this many wall ms are already smooth. */
const SMOOTH_INTERVAL = 50;

/** Moves the origin of its children. When its props change, it glides there, so give it a stable `key` in a list. */
export function At({ x = 0, y = 0, scale = 1, rotate = 0, opacity = 1, children }: AtProps) {
  const transform = `translate(${x}px, ${y}px) rotate(${rotate}deg) scale(${scale})`;
  const ref = useRef<SVGGElement>(null);
  const movedAt = useRef<number>(null);
  // A glide lasts no longer than the time since the previous move. Otherwise, a message would trail behind its true place.
  useLayoutEffect(() => {
    const now = performance.now();
    if (movedAt.current !== null) {
      const interval = Math.round(now - movedAt.current);
      const glide = interval < SMOOTH_INTERVAL ? 0 : interval;
      ref.current!.style.transitionDuration = `min(var(--calm), ${glide}ms), var(--calm)`;
    }
    movedAt.current = now;
  }, [transform]);
  return (
    <g ref={ref} className={styles.moves} style={{ transform, opacity }}>
      {children}
    </g>
  );
}
