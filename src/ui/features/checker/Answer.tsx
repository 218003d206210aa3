import { useWording } from "../../components/lab-context.ts";
import type { HistoryOperation, LatticeResult } from "../../../worker/messages/checking.ts";
import { provenBy, ANSWER_ICONS, answerLabel } from "./answers.ts";
import styles from "./Answer.module.css";
import { Evidence } from "./Evidence.tsx";

interface AnswerProps {
  readonly result: LatticeResult;
  readonly lattice: readonly LatticeResult[];
  readonly operations: readonly HistoryOperation[];
  readonly running: boolean;
  /** Called when the user clicks one of the operations listed as evidence of a violation. */
  readonly onShow: (op: HistoryOperation) => void;
}

/** Explains one consistency model, says whether the history satisfies it, and shows the evidence if it doesn't. */
export function Answer({ result, lattice, operations, running, onShow }: AnswerProps) {
  const wording = useWording();
  const Icon = ANSWER_ICONS[result.answer];
  const proof =
    result.verdict === null && result.answer === "no" ? provenBy(lattice, result) : null;
  const verdict = result.verdict ?? proof?.verdict ?? null;
  return (
    <section aria-label={`Result for ${result.title}`} className={styles.answer}>
      <h3 data-answer={result.answer}>
        <Icon aria-hidden="true" />
        {result.title}
        <span>{answerLabel(result.answer, result.consistency, running)}</span>
      </h3>
      <p>
        {result[wording]} <small>{result.source}</small>
      </p>
      {result.answer === "yes" && result.verdict === null && (
        <p className={styles.quiet}>This holds because a stronger model holds.</p>
      )}
      {proof && (
        <p className={styles.quiet}>{`This model implies “${proof.title},” which is violated:`}</p>
      )}
      {verdict !== null && verdict[wording] !== "" && (
        <p className={styles.result} data-answer={verdict.answer}>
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
