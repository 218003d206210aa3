import { useLab, useRun } from "../../components/lab-context.ts";
import { Button } from "../../components/Button.tsx";
import styles from "./Spacetime.module.css";
import { describeCone, eventName } from "./describe-cone.ts";

/** The selected event, with the numbers of events in its causal past, in its causal future, and concurrent with it. */
export interface ConeCounts {
  readonly event: number;
  readonly past: number;
  readonly future: number;
  readonly concurrent: number;
}

/** Summarizes the selected event's causal past and future in a sentence. */
export function CausalSummary({ counts }: { readonly counts: ConeCounts | null }) {
  const lab = useLab();
  const row = useRun((run) => (counts ? run.rows.find(counts.event) : null));
  return (
    <div className={styles.sentence}>
      <p role="status">
        {counts && row ? (
          <>
            <strong>{eventName(row)}</strong>: {describeCone(counts)}
          </>
        ) : (
          <span className={styles.quiet}>Select an event to see its causal history.</span>
        )}
      </p>
      {counts && row && (
        <>
          <Button small variant="chip" onClick={() => lab.explanations.showCauses(row.id)}>
            Why?
          </Button>
          <Button small variant="chip" onClick={() => void lab.playbackControls.visit(row.id)}>
            Jump to event
          </Button>
        </>
      )}
    </div>
  );
}
