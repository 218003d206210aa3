import { useId, useRef, useState, type ReactNode } from "react";
import { Button, type ButtonProps } from "../parts/Button.tsx";
import styles from "./Toolbar.module.css";

interface FlyoutProps {
  /** The panel's name. */
  readonly name: string;
  readonly button: Omit<ButtonProps, "children">;
  readonly face: ReactNode;
  /** Only asked for while the panel is open: what nobody sees costs nothing while the run plays. */
  readonly children: (close: () => void) => ReactNode;
}

/** The room that a panel needs below its button, in px. */
const MIN_ROOM = 240;

/** A button that opens a panel next to itself. Escape or a click elsewhere closes the panel. */
export function Flyout({ name, button, face, children }: FlyoutProps) {
  const id = useId();
  const anchor = useRef<HTMLSpanElement>(null);
  const panel = useRef<HTMLDivElement>(null);
  const [open, setOpen] = useState(false);
  const place = (): void => {
    const around = anchor.current?.getBoundingClientRect();
    if (!around || !panel.current?.offsetWidth) return;
    const { style, offsetWidth } = panel.current;
    const { width } = panel.current.getBoundingClientRect();
    // A presentation zooms its tools, which also scales every length that is set here.
    const px = (length: number): string => `${(length * offsetWidth) / width}px`;
    style.left = px(Math.max(12, Math.min(around.left, window.innerWidth - width - 12)));
    // A button near the bottom of the window opens its panel upward.
    const below = window.innerHeight - around.bottom;
    const up = below < MIN_ROOM && around.top > below;
    style.top = up ? "auto" : px(around.bottom + 6);
    style.bottom = up ? px(window.innerHeight - around.top + 6) : "auto";
    style.maxHeight = px((up ? around.top : below) - 24);
  };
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
        onToggle={(event) => {
          setOpen(event.newState === "open");
          place();
        }}
      >
        {open && children(() => document.getElementById(id)?.hidePopover())}
      </div>
    </span>
  );
}
