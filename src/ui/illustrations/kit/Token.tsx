/** Something that the learner can carry to one of a role-play's choices. */
import { useState, type PointerEvent, type ReactNode } from "react";
import type { Point } from "./Arrow.tsx";
import { useEnvironment } from "./drawing.ts";
import { followDrag } from "./follow-drag.ts";
import styles from "./kit.module.css";

interface TokenProps {
  /** It can be dragged during any decision that has a choice with one of these labels. */
  readonly choices: readonly string[];
  /** The area that can be grabbed, from its top left corner. */
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
  readonly children: ReactNode;
}

/** Six dots, which are the usual sign for something that can be dragged. */
const GRIP = [-4, 0, 4].map((y) => `M-2.5 ${y} h0.5 M2 ${y} h0.5`).join(" ");
/** A drag that is shorter than this chooses nothing, in CSS pixels. */
const MIN_DRAG = 16;
/** A drop counts this far outside a choice's area, in CSS pixels. */
const MARGIN = 10;

/** Returns the smallest of the picture's open choices that is under a point of the window. */
function choiceAt(picture: SVGSVGElement, { x, y }: DOMPoint): SVGElement | undefined {
  return [...picture.querySelectorAll<SVGElement>(`.${styles.target}`)]
    .map((target) => ({ target, box: target.getBoundingClientRect() }))
    .filter(({ box }) => Math.abs(x - box.x - box.width / 2) <= box.width / 2 + MARGIN)
    .filter(({ box }) => Math.abs(y - box.y - box.height / 2) <= box.height / 2 + MARGIN)
    .toSorted((a, b) => a.box.width * a.box.height - b.box.width * b.box.height)[0]?.target;
}

/**
 * Makes its children draggable while a role-play offers one of `choices`. Dropping them on a `Clickable` choice makes
 * that choice, and anywhere else they go back. Draw it last, so that it passes over the rest of the picture.
 */
export function Token({ choices, children, ...area }: TokenProps) {
  const { isOffered } = useEnvironment();
  const [offset, setOffset] = useState<Point | null>(null);
  if (!choices.some(isOffered)) return children;

  function onPointerDown(event: PointerEvent<SVGGElement>): void {
    if (event.button !== 0) return;
    const picture = event.currentTarget.ownerSVGElement!;
    const toPicture = event.currentTarget.getScreenCTM()!.inverse();
    const pressed = new DOMPoint(event.clientX, event.clientY);
    const start = pressed.matrixTransform(toPicture);
    let target: SVGElement | undefined;
    followDrag(event, {
      move(pointer) {
        const { x, y } = pointer.matrixTransform(toPicture);
        setOffset([x - start.x, y - start.y]);
        target?.removeAttribute("data-under-token");
        const isFar = Math.hypot(pointer.x - pressed.x, pointer.y - pressed.y) >= MIN_DRAG;
        target = isFar ? choiceAt(picture, pointer) : undefined;
        target?.setAttribute("data-under-token", "");
      },
      end(isDropped) {
        setOffset(null);
        target?.removeAttribute("data-under-token");
        if (isDropped) target?.dispatchEvent(new MouseEvent("click", { bubbles: true }));
      },
    });
  }

  return (
    // The choices are buttons of their own, so the keyboard doesn't need the token.
    // oxlint-disable-next-line jsx-a11y/no-static-element-interactions, jsx-a11y/click-events-have-key-events
    <g
      data-token
      className={styles.draggable}
      onPointerDown={onPointerDown}
      onClick={(event) => event.stopPropagation()}
    >
      <g
        className={offset ? styles.carried : styles.moves}
        style={{ transform: `translate(${offset?.[0] ?? 0}px, ${offset?.[1] ?? 0}px)` }}
      >
        <rect {...area} rx={10} className={styles.plate} />
        {children}
        <g transform={`translate(${area.x + area.width} ${area.y})`}>
          {!offset && <circle r={10} className={styles.ripple} />}
          <circle r={10} className={styles.thumb} />
          <path d={GRIP} className={styles.arrows} />
        </g>
      </g>
    </g>
  );
}
