import type { HistoryOperation, Verdict } from "../../../worker/messages/checking.ts";
import styles from "./TriedOrders.module.css";
import { operationText, processName } from "./labels.ts";

interface TriedOrdersProps {
  readonly verdict: Verdict;
  readonly operations: readonly HistoryOperation[];
}

/**
 * Lists the operation orders that the checker tried. Each order is shown up to the point where the checker got stuck.
 */
export function TriedOrders({ verdict, operations }: TriedOrdersProps) {
  const byId = new Map(operations.map((op) => [op.id, op]));
  const evidence = new Map((verdict.evidence ?? []).map((id, i) => [id, i + 1]));
  const tried = verdict.tried?.filter((order) => order.length > 0) ?? [];
  if (tried.length === 0) return null;
  return (
    <section aria-label="Orders tried" className={styles.tried}>
      {tried.map((order, i) => {
        const left = (verdict.evidence ?? []).filter((id) => !order.includes(id));
        return (
          <ol key={order.join(" ")} aria-label={`Order ${i + 1}`}>
            <li className={styles.word}>{i === 0 ? "tried:" : "or:"}</li>
            {order.map((id) => (
              <Chip key={id} op={byId.get(id)} number={evidence.get(id)} />
            ))}
            <li className={styles.stuck}>
              {left.length === 1
                ? `then stuck, no place for ${evidence.get(left[0]!)}`
                : "then stuck"}
            </li>
          </ol>
        );
      })}
    </section>
  );
}

function Chip({
  op,
  number,
}: {
  readonly op: HistoryOperation | undefined;
  readonly number: number | undefined;
}) {
  if (!op) return null;
  return (
    <li className={styles.chip}>
      {number !== undefined && <b>{number}</b>}
      {processName(op.process)} {operationText(op)}
    </li>
  );
}
