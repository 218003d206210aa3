import { useRun } from "../../components/lab-context.ts";
import { findExecuting } from "./executing.ts";
import { Pseudocode } from "./Pseudocode.tsx";
import styles from "./Pseudocode.module.css";
import { usePseudocode } from "./use-pseudocode.ts";

/** The lab's view of the pseudocode, which lights the lines that were executed most recently. */
export function PseudocodeView() {
  const lines = usePseudocode();
  const run = useRun((shown) => shown);
  if (!lines) return null;
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- The view scrolls, so the keyboard must reach it.
    <div className={styles.view} tabIndex={0}>
      <Pseudocode lines={lines} executing={findExecuting(lines, run.rows.all, run.event)} />
    </div>
  );
}
