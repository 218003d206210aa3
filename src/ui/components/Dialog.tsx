import { X } from "lucide-react";
import { useId, useLayoutEffect, useRef, type ReactNode } from "react";
import styles from "./Dialog.module.css";

interface DialogProps {
  readonly title: string;
  readonly onClose: () => void;
  readonly children: ReactNode;
  /**
   * Where the dialog appears. `side` slides in from the left, `sheet` slides up from the bottom, and `wide` fills most
   * of the window.
   */
  readonly from?: "middle" | "side" | "top" | "sheet" | "wide";
}

/** A native modal dialog, which traps focus, restores it on close, and closes on Escape. */
export function Dialog({ title, onClose, children, from = "middle" }: DialogProps) {
  const dialog = useRef<HTMLDialogElement>(null);
  const heading = useId();
  // Close the dialog before it is unmounted, or the browser won't restore focus.
  useLayoutEffect(() => {
    const element = dialog.current;
    if (element && !element.open) {
      element.showModal();
      // Focus the designated field, or else the dialog itself so that screen readers start at the title.
      (element.querySelector<HTMLElement>("[data-first]") ?? element).focus();
    }
    return () => element?.close();
  }, []);
  return (
    // Clicking the backdrop is only a convenience. Keyboard users have Escape and the Close button.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions, jsx-a11y/click-events-have-key-events
    <dialog
      ref={dialog}
      tabIndex={-1}
      aria-labelledby={heading}
      className={`${styles.dialog} ${styles[from]}`}
      onCancel={(event) => {
        event.preventDefault();
        onClose();
      }}
      onClick={(event) => {
        if (event.target === dialog.current) onClose();
      }}
    >
      <div className={styles.body}>
        <div className={from === "top" ? "hidden" : styles.header}>
          <h2 id={heading}>{title}</h2>
          <button type="button" aria-label="Close" className={styles.close} onClick={onClose}>
            <X aria-hidden="true" />
          </button>
        </div>
        {children}
      </div>
    </dialog>
  );
}
