import type { ReactNode } from "react";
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

/** Moves the origin of its children. When its props change, it glides there, so give it a stable `key` in a list. */
export function At({ x = 0, y = 0, scale = 1, rotate = 0, opacity = 1, children }: AtProps) {
  const transform = `translate(${x}px, ${y}px) rotate(${rotate}deg) scale(${scale})`;
  return (
    <g className={styles.moves} style={{ transform, opacity }}>
      {children}
    </g>
  );
}
