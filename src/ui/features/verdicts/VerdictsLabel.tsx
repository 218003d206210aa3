import { useRun } from "../../components/lab-context.ts";
import styles from "./VerdictsLabel.module.css";

/** A dot on the tab when a promise is broken. */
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
