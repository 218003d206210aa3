import { useWording } from "../../components/lab-context.ts";
import type { HistoryOperation, LatticeResult } from "../../../worker/messages/checking.ts";
import { provenBy, SIGN, wordFor } from "./answers.ts";
import styles from "./Answer.module.css";
import { Evidence } from "./Witness.tsx";

interface AnswerProps {
  readonly of: LatticeResult;
  readonly lattice: readonly LatticeResult[];
  readonly operations: readonly HistoryOperation[];
  readonly running: boolean;
  /** Called when the user clicks an operation in the evidence. */
  readonly onShow: (op: HistoryOperation) => void;
}

/** Explains one consistency model, says whether the history satisfies it, and shows the evidence if it doesn't. */
export function Answer({ of, lattice, operations, running, onShow }: AnswerProps) {
  const wording = useWording();
  const Sign = SIGN[of.answer];
  const proof = of.verdict === null && of.answer === "no" ? provenBy(lattice, of) : null;
  const verdict = of.verdict ?? proof?.verdict ?? null;
  return (
    <section aria-label={`Result for ${of.title}`} className={styles.answer}>
      <h3 data-answer={of.answer}>
        <Sign aria-hidden="true" />
        {of.title}
        <span>{wordFor(of.answer, of.consistency, running)}</span>
      </h3>
      <p>
        {of[wording]} <small>{of.source}</small>
      </p>
      {of.answer === "yes" && of.verdict === null && (
        <p className={styles.quiet}>This holds because a stronger model holds.</p>
      )}
      {proof && (
        <p className={styles.quiet}>{`This model implies “${proof.title},” which is violated:`}</p>
      )}
      {verdict !== null && verdict[wording] !== "" && (
        <p className={styles.finding} data-answer={verdict.answer}>
          {verdict[wording]}
          {verdict.anomaly !== undefined && wording === "expert" && (
            <small> {`Anomaly: ${verdict.anomaly}.`}</small>
          )}
        </p>
      )}
      {verdict?.answer === "no" && (
        <Evidence verdict={verdict} operations={operations} onShow={onShow} />
      )}
    </section>
  );
}
