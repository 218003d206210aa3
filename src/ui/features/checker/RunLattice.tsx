import { plural } from "../../../sim/text/plural.ts";
import { useLab, usePage } from "../../components/lab-context.ts";
import { Button } from "../../components/Button.tsx";
import { Answer } from "./Answer.tsx";
import { selectedResult } from "./answers.ts";
import { Lattice } from "./Lattice.tsx";
import styles from "./RunLattice.module.css";
import { useRunChecker } from "./use-run-checker.ts";

/** Shows which consistency models the run's history satisfies so far, and updates as operations complete. */
export function RunLattice() {
  const lab = useLab();
  const { status, failed } = useRunChecker();
  const question = usePage((page) => page.question);
  const lattice = status?.lattice ?? [];
  const chosen = selectedResult(lattice, question);
  return (
    <section aria-label="Consistency of this run" className={styles.run}>
      <h2>
        What clients saw
        <span>
          {status &&
            lattice.length > 0 &&
            plural(status.completed, "after {n} operation", "after {n} operations")}
        </span>
      </h2>
      {failed !== null && <p className={styles.quiet}>{failed}</p>}
      {status && lattice.length === 0 && (
        <p className={styles.quiet}>
          There’s no client history to check. Consistency models apply to shared data, and these
          clients make other kinds of requests.
        </p>
      )}
      {lattice.length > 0 && status?.completed === 0 && (
        <p className={styles.quiet}>
          No client has received a response yet. Consistency is checked against the responses that
          clients get.
        </p>
      )}
      {status && chosen && status.completed > 0 && (
        <>
          <Lattice
            lattice={lattice}
            chosen={chosen.consistency}
            running
            onChoose={(next) => lab.explanations.setQuestion(next)}
          />
          <Answer
            result={chosen}
            lattice={lattice}
            operations={status.excerpt.operations}
            running
            onShow={({ time }) => {
              if (!time) return;
              lab.playbackControls.pause();
              void lab.playbackControls.seek(time.returned ?? time.called);
            }}
          />
          <Button
            small
            className={styles.open ?? ""}
            onClick={() => lab.explanations.showProof(chosen.consistency)}
          >
            Show client history
          </Button>
        </>
      )}
    </section>
  );
}
