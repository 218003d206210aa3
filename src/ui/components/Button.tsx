import type { ButtonHTMLAttributes, ReactNode } from "react";
import styles from "./Button.module.css";

export interface ButtonProps extends ButtonHTMLAttributes<HTMLButtonElement> {
  /** The button's style. `plain` has no outline, and `act` marks the primary action. */
  readonly variant?: "outlined" | "plain" | "act" | "chip";
  readonly small?: boolean;
  /** The keyboard shortcut, which is shown next to the label. */
  readonly shortcut?: string | undefined;
  readonly pressed?: boolean;
  readonly children?: ReactNode;
}

export function Button({
  variant = "outlined",
  small = false,
  shortcut,
  pressed,
  children,
  className = "",
  ...rest
}: ButtonProps) {
  return (
    <button
      type="button"
      aria-pressed={pressed}
      aria-keyshortcuts={shortcut}
      className={`${styles.button} ${styles[variant]} ${small ? styles.small : ""} ${className}`}
      {...rest}
    >
      {children}
      {shortcut !== undefined && <kbd aria-hidden="true">{shortcut}</kbd>}
    </button>
  );
}
