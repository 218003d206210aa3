/** Something that the learner can carry to one of a role-play's choices. */
import { useRef, useState, type ReactNode } from "react";
import type { Point } from "./Arrow.tsx";
import { useEnvironment } from "./drawing.ts";
import { Grab, type Drag } from "./Grab.tsx";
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
/** A drag that is shorter than this chooses nothing, in the drawing's units. */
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
  const token = useRef<SVGGElement>(null);
  const target = useRef<SVGElement>(undefined);
  if (!choices.some(isOffered)) return children;

  /** Shows the token at a drag's position, or back in its place, and highlights the choice that is under it. */
  function carry(drag: Drag | null): void {
    setOffset(drag && drag.offset);
    target.current?.removeAttribute("data-under-token");
    const isFar = drag && Math.hypot(...drag.offset) >= MIN_DRAG;
    target.current = isFar ? choiceAt(token.current!.ownerSVGElement!, drag.pointer) : undefined;
    target.current?.setAttribute("data-under-token", "");
  }

  function drop(drag: Drag | null): void {
    const chosen = drag && target.current;
    carry(null);
    chosen?.dispatchEvent(new MouseEvent("click", { bubbles: true }));
  }

  return (
    <Grab onMove={carry} onEnd={drop}>
      {/* oxlint-disable-next-line jsx-a11y/no-static-element-interactions, jsx-a11y/click-events-have-key-events -- The choices are buttons of their own, so the keyboard doesn't need the token. */}
      <g
        ref={token}
        data-token
        onClick={(event) => event.stopPropagation()}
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
    </Grab>
  );
}
