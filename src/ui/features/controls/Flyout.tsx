import { useId, useLayoutEffect, useRef, useState, type ReactNode } from "react";
import { Button, type ButtonProps } from "../../components/Button.tsx";
import { positionPopover } from "../../components/position-popover.ts";
import styles from "./Controls.module.css";

interface FlyoutProps {
  /** The panel's name. */
  readonly name: string;
  readonly button: Omit<ButtonProps, "children">;
  readonly face: ReactNode;
  /**
   * Renders the panel's content. It's called only while the panel is open, so a closed panel doesn't slow down
   * playback.
   */
  readonly children: (close: () => void) => ReactNode;
}

/** A button that opens a panel next to itself. Escape or a click elsewhere closes the panel. */
export function Flyout({ name, button, face, children }: FlyoutProps) {
  const id = useId();
  const anchor = useRef<HTMLSpanElement>(null);
  const panel = useRef<HTMLDivElement>(null);
  const [open, setOpen] = useState(false);
  useLayoutEffect(() => {
    if (!open || !panel.current || !anchor.current) return;
    return positionPopover(panel.current, anchor.current);
  }, [open]);
  return (
    <span ref={anchor}>
      <Button popoverTarget={id} {...button}>
        {face}
      </Button>
      <div
        ref={panel}
        id={id}
        popover="auto"
        role="group"
        aria-label={name}
        className={`${styles.flyout} ${styles.roomy}`}
        onToggle={(event) => setOpen(event.newState === "open")}
      >
        {open && children(() => document.getElementById(id)?.hidePopover())}
      </div>
    </span>
  );
}
