import { useRun } from "../../components/lab-context.ts";
import styles from "./VerdictsLabel.module.css";

/** The label of the Checks tab, with a dot if a guaranteed invariant is violated. */
export function VerdictsLabel() {
  const broken = useRun((run) =>
    run.verdicts.some((verdict) => verdict.guaranteed && verdict.result.verdict === "violated"),
  );
  return (
    <>
      Checks
      {broken && (
        <span className={styles.dot}>
          <span className="hidden">, guarantee violated</span>
        </span>
      )}
    </>
  );
}
