/** Something in a picture that the learner can drag. The picture also has to offer the same move to the keyboard. */
import { useRef, type PointerEvent, type ReactNode } from "react";
import type { Point } from "./Arrow.tsx";
import { followDrag } from "./follow-drag.ts";
import styles from "./kit.module.css";

export interface Drag {
  /** The pointer's position, in the coordinates of the group that holds the `Grab`. */
  readonly at: Point;
  /** The distance from the start of the drag, in the same coordinates. */
  readonly offset: Point;
  /** The pointer's position in the window, in CSS pixels. */
  readonly pointer: DOMPoint;
}

interface GrabProps {
  readonly onMove: (drag: Drag) => void;
  /** Receives the last move, or null if Escape or the browser canceled the drag. */
  readonly onEnd: (drag: Drag | null) => void;
  readonly children: ReactNode;
}

/** A press that moves less than this is a click, in CSS pixels. */
const MIN_DRAG = 8;

/** Reports drags that start on its children, with a mouse or a finger. A drag never also counts as a click. */
export function Grab({ onMove, onEnd, children }: GrabProps) {
  const latest = useRef<Drag | null>(null);

  function onPointerDown(event: PointerEvent<SVGGElement>): void {
    if (event.button !== 0) return;
    const toLocal = event.currentTarget.getScreenCTM()!.inverse();
    const pressed = new DOMPoint(event.clientX, event.clientY);
    const start = pressed.matrixTransform(toLocal);
    latest.current = null;
    followDrag(event, {
      move(pointer) {
        const distance = Math.hypot(pointer.x - pressed.x, pointer.y - pressed.y);
        if (!latest.current && distance < MIN_DRAG) return;
        const { x, y } = pointer.matrixTransform(toLocal);
        latest.current = { at: [x, y], offset: [x - start.x, y - start.y], pointer };
        onMove(latest.current);
      },
      end(isDropped) {
        if (latest.current) onEnd(isDropped ? latest.current : null);
        // The browser can follow a drag with one click, which comes before this timer.
        setTimeout(() => (latest.current = null));
      },
    });
  }

  return (
    // oxlint-disable-next-line jsx-a11y/no-static-element-interactions -- The picture has its own keyboard controls for the same move.
    <g
      className={styles.draggable}
      onPointerDown={onPointerDown}
      onClickCapture={(event) => latest.current && event.stopPropagation()}
    >
      {children}
    </g>
  );
}
