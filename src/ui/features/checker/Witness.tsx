import type { HistoryOperation, Verdict } from "../../../worker/messages/checking.ts";
import { Button } from "../../components/Button.tsx";
import { seconds } from "../times.ts";
import styles from "./Answer.module.css";
import { operationText, ending, lineOf, nameOf } from "./words.ts";

interface EvidenceProps {
  readonly verdict: Verdict;
  readonly operations: readonly HistoryOperation[];
  readonly onShow: (op: HistoryOperation) => void;
}

/** Lists the operations that together have no valid order, numbered as in the bar chart. */
export function Evidence({ verdict, operations, onShow }: EvidenceProps) {
  const evidence = (verdict.evidence ?? []).flatMap(
    (id) => operations.find((op) => op.id === id) ?? [],
  );
  return (
    <ol aria-label="Evidence" className={styles.culprits}>
      {evidence.map((op) => (
        <li key={op.id} data-accused={op.id === verdict.last}>
          <Button small title="Show this operation" onClick={() => onShow(op)}>
            <strong>{nameOf(op.process)}</strong>
            <span className={styles.operation}>{operationText(op)}</span>
            {ending(op) !== "" && <em>{ending(op)}</em>}
            <small>{whereabouts(op)}</small>
          </Button>
        </li>
      ))}
    </ol>
  );
}

/** Returns the operation's source line number if it has one, and otherwise its time. */
function whereabouts(op: HistoryOperation): string {
  if (lineOf(op) > 0) return `line ${lineOf(op)}`;
  return op.time ? seconds(op.time.returned ?? op.time.called) : "";
}
