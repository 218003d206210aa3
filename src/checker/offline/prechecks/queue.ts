/**
 * Checks that no element is dequeued more often than it was enqueued, which applies to both FIFO and unordered queues.
 */
import { takenBy } from "../../models/queue.ts";
import type { HistoryOperation } from "../../operation.ts";
import { describeHistoryOperation } from "../../describe.ts";
import { canonicalString } from "../../value.ts";
import { completed, type Precheck } from "./anomaly.ts";
import { fromNowhere } from "./thin-air.ts";

export const takenTooOften: Precheck = (operations, initial) => {
  const enqueues = operations.filter((op) => op.f === "enqueue" && op.outcome !== "fail");
  const left = new Map<string, number>();
  for (const text of [...(initial as string[]), ...enqueues.map((op) => canonicalString(op.input))])
    left.set(text, (left.get(text) ?? 0) + 1);
  for (const offender of operations)
    for (const text of takenBy(offender)) {
      const count = left.get(text);
      if (count === undefined) return fromNowhere(offender, `but ${text} was never enqueued`);
      left.set(text, count - 1);
      if (count > 0) continue;
      return {
        anomaly: "duplicate elements",
        offender,
        others: [
          ...enqueues.filter((op) => canonicalString(op.input) === text),
          ...operations.filter((op) => op.called < offender.called && takenBy(op).includes(text)),
        ],
        message: `${describeHistoryOperation(offender, true)}, so ${text} came out more often than it was enqueued.`,
      };
    }
  return null;
};

const leavesEmpty = (op: HistoryOperation) =>
  op.outcome === "ok" && (op.f === "drain" || (op.f === "dequeue" && takenBy(op).length === 0));

export const lostInQueue: Precheck = (operations) => {
  // A dequeue with an unknown outcome could have taken any element.
  if (operations.some((op) => op.f !== "enqueue" && op.outcome === "unknown")) return null;
  const taken = new Set(operations.flatMap(takenBy));
  const lost = completed(operations, "enqueue").find((op) => !taken.has(canonicalString(op.input)));
  const offender = lost && operations.find((op) => op.called > lost.returned! && leavesEmpty(op));
  if (!offender) return null;
  return {
    anomaly: "missing element",
    offender,
    others: [lost],
    message: `The queue was empty after ${describeHistoryOperation(offender, true)}. But ${describeHistoryOperation(lost)} earlier, and that element never came out.`,
  };
};
