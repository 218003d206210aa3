import { useId, useLayoutEffect, useRef, useState, type ReactNode } from "react";
import styles from "./Tooltip.module.css";
import { positionPopover } from "./position-popover.ts";

interface TooltipProps {
  readonly text: ReactNode;
  /** Renders the element that the tooltip describes. It receives the tooltip's ID, for `aria-describedby`. */
  readonly children: (describedBy: string) => ReactNode;
}

/** A tooltip that appears next to its anchor on hover or keyboard focus. */
export function Tooltip({ text, children }: TooltipProps) {
  const id = useId();
  const anchor = useRef<HTMLSpanElement>(null);
  const bubble = useRef<HTMLDivElement>(null);
  const [shown, setShown] = useState(false);

  useLayoutEffect(() => {
    const element = bubble.current;
    if (!shown || !element || !anchor.current) return;
    element.showPopover?.();
    const stopPositioning = positionPopover(element, anchor.current, true);
    const onKey = (event: KeyboardEvent): void => {
      if (event.key === "Escape") setShown(false);
    };
    window.addEventListener("keydown", onKey);
    return () => {
      stopPositioning();
      window.removeEventListener("keydown", onKey);
      if (element.matches(":popover-open")) element.hidePopover();
    };
  }, [shown]);

  return (
    <span
      ref={anchor}
      className={styles.anchor}
      onPointerEnter={(event) => event.pointerType === "mouse" && setShown(true)}
      onPointerLeave={() => setShown(false)}
      onFocus={(event) => event.target.matches(":focus-visible") && setShown(true)}
      onBlur={() => setShown(false)}
    >
      {children(id)}
      <div ref={bubble} id={id} role="tooltip" popover="manual" className={styles.bubble}>
        {text}
      </div>
    </span>
  );
}
