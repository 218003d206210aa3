import type { HistoryOperation, Verdict } from "../../../worker/messages/checking.ts";
import { Button } from "../../components/Button.tsx";
import { seconds } from "../times.ts";
import styles from "./Answer.module.css";
import { operationText, outcomeText, sourceLine, processName } from "./labels.ts";

interface EvidenceProps {
  readonly verdict: Verdict;
  readonly operations: readonly HistoryOperation[];
  readonly onShow: (op: HistoryOperation) => void;
}

/**
 * Lists the evidence of a consistency violation: a set of operations that can't be put in any valid order. Each has the
 * same number as in the history chart.
 */
export function Evidence({ verdict, operations, onShow }: EvidenceProps) {
  const evidence = (verdict.evidence ?? []).flatMap(
    (id) => operations.find((op) => op.id === id) ?? [],
  );
  return (
    <ol aria-label="Evidence" className={styles.evidence}>
      {evidence.map((op) => (
        <li key={op.id} data-accused={op.id === verdict.last}>
          <Button small title="Show this operation" onClick={() => onShow(op)}>
            <strong>{processName(op.process)}</strong>
            <span className={styles.operation}>{operationText(op)}</span>
            {outcomeText(op) !== "" && <em>{outcomeText(op)}</em>}
            <small>{formatLocation(op)}</small>
          </Button>
        </li>
      ))}
    </ol>
  );
}

/** Returns the operation's source line number if it has one, and otherwise its time. */
function formatLocation(op: HistoryOperation): string {
  if (sourceLine(op) > 0) return `line ${sourceLine(op)}`;
  return op.time ? seconds(op.time.returned ?? op.time.called) : "";
}
