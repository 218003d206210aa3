/** Prechecks for values that were read but never written. */
import { seenBy, writtenBy } from "../../models/cas-register.ts";
import { plain } from "../../models/key-value.ts";
import type { HistoryOperation } from "../../operation.ts";
import { describeHistoryOperation, formatValue } from "../../describe.ts";
import { equal, textOf } from "../../value.ts";
import { completed, type Anomaly, type Pass } from "./anomaly.ts";

/**
 * Builds the anomaly for a read of a value that was never successfully written.
 *
 * @param why The final clause of the message.
 * @param failed A failed operation that would have explained the value.
 */
export function fromNowhere(
  accused: HistoryOperation,
  why: string,
  failed?: HistoryOperation,
): Anomaly {
  return {
    anomaly: failed ? "aborted read" : "value from nowhere",
    accused,
    others: failed ? [failed] : [],
    sentence: `${describeHistoryOperation(accused, true)}, ${why}.`,
  };
}

export const valueFromNowhere: Pass = (operations, initial) => {
  const written = new Set([textOf(initial)]);
  for (const op of operations) if (op.outcome !== "fail") written.add(textOf(writtenBy(op)));
  const accused = operations.find(
    (op) => seenBy(op) !== undefined && !written.has(textOf(seenBy(op))),
  );
  if (!accused) return null;
  const seen = seenBy(accused);
  const failed = operations.findLast(
    (op) => op.called < accused.returned! && equal(writtenBy(op), seen),
  );
  if (failed)
    return fromNowhere(accused, `although the write of ${formatValue(seen)} failed`, failed);
  const lookalike = typeof seen === "string" ? seen : textOf(textOf(seen));
  if (written.has(lookalike))
    return fromNowhere(
      accused,
      `which nobody wrote: ${textOf(seen)} and ${lookalike} differ in type`,
    );
  if (Array.isArray(seen) && seen.length > 1 && seen.every((item) => written.has(textOf(item))))
    return fromNowhere(accused, "several values at once, but a register holds only one");
  return fromNowhere(
    accused,
    accused.f === "read" ? "which nobody wrote" : `but nobody wrote ${formatValue(seen)}`,
  );
};

/** Checks that each get returns a string that was put, followed by zero or more strings that were appended. */
export const textFromNowhere: Pass = (operations, initial) => {
  const inputs = (f: string) =>
    operations
      .filter((op) => op.f === f && op.outcome !== "fail")
      .map((op) => plain(op.input ?? ""));
  const afterPut = matcherOf(["", plain(initial), ...inputs("put")]);
  const afterAppend = matcherOf(inputs("append"));
  let explained = "";
  for (const op of completed(operations, "get")) {
    const text = plain(op.output ?? "");
    const reachesEnd = (starts: readonly number[]) => {
      const ends = new Set(starts);
      for (const end of ends) for (const next of afterAppend(text, end)) ends.add(next);
      return ends.has(text.length);
    };
    // Fast path: most results extend the previous one.
    if (
      !(text.startsWith(explained) && reachesEnd([explained.length])) &&
      !reachesEnd(afterPut(text, 0))
    )
      return fromNowhere(op, "which can't be built from what was put and appended");
    explained = text;
  }
  return null;
};

/** Returns a function that finds the pieces occurring in a string at a given offset and returns their end offsets. */
function matcherOf(pieces: readonly string[]): (text: string, at: number) => number[] {
  const known = new Set(pieces);
  const lengths = [...new Set(pieces.map(({ length }) => length))];
  return (text, at) =>
    lengths
      .map((length) => at + length)
      .filter((end) => end <= text.length && known.has(text.slice(at, end)));
}
