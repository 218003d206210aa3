import type { ReactNode } from "react";
import { useOptimisticValue } from "./use-optimistic-value.ts";
import styles from "./Switch.module.css";

interface SwitchProps {
  readonly on: boolean;
  readonly children: ReactNode;
  /** Styles the off state as a warning, as for a protocol rule that is turned off. */
  readonly guards?: boolean;
  readonly describedBy?: string;
  readonly onChange: (on: boolean) => void;
}

/** An on/off switch whose children are its accessible name. */
export function Switch({ on, children, guards = false, describedBy, onChange }: SwitchProps) {
  const [shown, choose] = useOptimisticValue(on);
  return (
    <button
      type="button"
      role="switch"
      aria-checked={shown}
      aria-describedby={describedBy}
      className={`${styles.switch} ${guards ? styles.guards : ""}`}
      onClick={() => {
        choose(!shown);
        onChange(!shown);
      }}
    >
      <span className={styles.track} aria-hidden="true">
        <span className={styles.thumb} />
      </span>
      <span>{children}</span>
    </button>
  );
}
