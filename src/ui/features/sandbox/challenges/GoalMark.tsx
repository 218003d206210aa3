import { Check, X } from "lucide-react";
import styles from "./Challenges.module.css";

export type GoalState = "met" | "missed" | "untested";

/** A check mark, a cross, or an empty circle. The text next to it must say the same for screen readers. */
export function GoalMark({ state }: { readonly state: GoalState }) {
  return (
    <span className={styles.mark} data-state={state} aria-hidden="true">
      {state === "met" && <Check />}
      {state === "missed" && <X />}
    </span>
  );
}
