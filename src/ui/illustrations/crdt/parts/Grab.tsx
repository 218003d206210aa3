/** Something in a puzzle that the learner can drag. The puzzle also has to offer the same move to the keyboard. */
import { useRef, type PointerEvent, type ReactNode } from "react";
import { followDrag } from "../../kit/follow-drag.ts";
import type { Point } from "../../kit/index.ts";
import styles from "../../kit/kit.module.css";

interface GrabProps {
  /** Receives the distance from the start of the drag, in the drawing's units. */
  readonly onMove: (offset: Point) => void;
  /** Receives the last distance, or null if the drag was canceled. */
  readonly onEnd: (offset: Point | null) => void;
  readonly children: ReactNode;
}

/** A press that moves less than this is a click, in CSS pixels. */
const MIN_DRAG = 8;

export function Grab({ onMove, onEnd, children }: GrabProps) {
  const dragged = useRef<Point | null>(null);

  function onPointerDown(event: PointerEvent<SVGGElement>): void {
    if (event.button !== 0) return;
    const { a: scale } = event.currentTarget.getScreenCTM()!;
    const { clientX, clientY } = event;
    dragged.current = null;
    followDrag(event, {
      move({ x, y }) {
        if (!dragged.current && Math.hypot(x - clientX, y - clientY) < MIN_DRAG) return;
        dragged.current = [(x - clientX) / scale, (y - clientY) / scale];
        onMove(dragged.current);
      },
      end(isDropped) {
        if (dragged.current) onEnd(isDropped ? dragged.current : null);
      },
    });
  }

  return (
    // oxlint-disable-next-line jsx-a11y/no-static-element-interactions, jsx-a11y/click-events-have-key-events -- The puzzle has its own keyboard controls for the same move.
    <g
      className={styles.draggable}
      onPointerDown={onPointerDown}
      // The browser follows a drag with a click.
      onClick={(event) => dragged.current && event.stopPropagation()}
    >
      {children}
    </g>
  );
}
