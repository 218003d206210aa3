/**
 * Checks sets without a search. In a grow-only set, the sizes of the reads determine their order, and each add belongs
 * just before the first read that contains its element. The history is linearizable if and only if that order respects
 * real time.
 */
import { elementsOf } from "../../models/set.ts";
import type { HistoryOperation } from "../../operation.ts";
import { nameOf, describeHistoryOperation } from "../../describe.ts";
import { canonicalString } from "../../value.ts";
import { byReturn, completed, type Anomaly, type Precheck } from "./anomaly.ts";
import { fromNowhere } from "./thin-air.ts";

/** Finds a read that contains a duplicate element or an element that was never added. */
export const unexpectedElement: Precheck = (operations, initial) => {
  const adds = addsOf(operations);
  const atFirst = new Set(initial as string[]);
  for (const offender of completed(operations, "read")) {
    const elements = elementsOf(offender.output);
    const twice = elements.find((element, i) => element === elements[i + 1]);
    if (twice !== undefined)
      return {
        anomaly: "duplicate elements",
        offender,
        others: adds.get(twice)?.slice(0, 1) ?? [],
        message: `${describeHistoryOperation(offender, true)}, which has ${twice} twice. A set has each element once.`,
      };
    const unexpected = elements.find((element) => !adds.has(element) && !atFirst.has(element));
    if (unexpected === undefined) continue;
    const failed = operations.find(
      (op) => op.f === "add" && canonicalString(op.input) === unexpected,
    );
    return fromNowhere(
      offender,
      failed ? `although the add of ${unexpected} failed` : `but nobody added ${unexpected}`,
      failed,
    );
  }
  return null;
};

/** Finds a read that is missing an element whose add was acknowledged earlier and that is never removed. */
export const missingElement: Precheck = (operations) => {
  const removed = new Set(
    operations.filter((op) => op.f === "remove").map((op) => canonicalString(op.input)),
  );
  const lasting = new Map<string, HistoryOperation>();
  for (const add of completed(operations, "add").sort(byReturn)) {
    const element = canonicalString(add.input);
    if (!removed.has(element) && !lasting.has(element)) lasting.set(element, add);
  }
  for (const offender of completed(operations, "read")) {
    const elements = new Set(elementsOf(offender.output));
    for (const [element, add] of lasting) {
      if (add.returned! > offender.called) break;
      if (!elements.has(element))
        return {
          anomaly: "missing element",
          offender,
          others: [add],
          message: `${describeHistoryOperation(offender, true)}, without ${element}, although ${nameOf(add.process)}'s add of ${element} had been acknowledged.`,
        };
    }
  }
  return null;
};

/**
 * Checks that the reads of a grow-only set can be ordered in a way that respects real time. Call this only if
 * `unexpectedElement` found no violation.
 */
export const misorderedSet: Precheck = (operations, initial) => {
  const found =
    (initial as string[]).length === 0 && onlyGrows(operations) ? arrange(operations) : [];
  return Array.isArray(found) ? null : found;
};

/**
 * Returns a linearization of a set's operations, as IDs. Returns null if none exists, or if the history isn't of a
 * grow-only set that starts empty.
 */
export function orderOfGrowingSet(
  operations: readonly HistoryOperation[],
): readonly number[] | null {
  const found =
    onlyGrows(operations) && !unexpectedElement(operations, []) ? arrange(operations) : null;
  return Array.isArray(found) ? found : null;
}

export function onlyGrows(operations: readonly HistoryOperation[]): boolean {
  return operations.every(
    (op) => op.f === "read" || (op.f === "add" && typeof op.output !== "boolean"),
  );
}

/** Maps each element to its adds that didn't fail, in call order. */
function addsOf(operations: readonly HistoryOperation[]): Map<string, HistoryOperation[]> {
  const adds = new Map<string, HistoryOperation[]>();
  for (const op of operations) {
    if (op.f !== "add" || op.outcome === "fail") continue;
    const known = adds.get(canonicalString(op.input));
    if (known) known.push(op);
    else adds.set(canonicalString(op.input), [op]);
  }
  return adds;
}

const sizeOf = (read: HistoryOperation): number =>
  Array.isArray(read.output) ? read.output.length : 0;

function arrange(operations: readonly HistoryOperation[]): number[] | Anomaly {
  const adds = addsOf(operations);
  const points: { id: number; point: number }[] = [];
  let held = new Set<string>();
  let previous: HistoryOperation | undefined;
  /**
   * `op` is the operation with the latest call among those ordered so far. The remaining operations can't take effect
   * before that call. `read` is the read that determined where `op` goes in the order.
   */
  let floor: { readonly op: HistoryOperation; readonly read: HistoryOperation } | undefined;
  const place = (op: HistoryOperation): boolean => {
    const point = Math.max(op.called, floor?.op.called ?? -1);
    points.push({ id: op.id, point });
    return op.outcome !== "ok" || point < op.returned!;
  };
  const raise = (op: HistoryOperation, read: HistoryOperation): void => {
    if (!floor || op.called > floor.op.called) floor = { op, read };
  };
  const placeAdds = (elements: readonly string[]): Anomaly | undefined => {
    const late = elements.flatMap((element) => adds.get(element)!).find((add) => !place(add));
    return (
      late &&
      misordered(
        floor!.read,
        [late, floor!.op],
        `without ${canonicalString(late.input)}, which was added before ${floor!.op.f === "add" ? canonicalString(floor!.op.input) : "it began"}`,
      )
    );
  };
  for (const read of completed(operations, "read").sort((a, b) => sizeOf(a) - sizeOf(b))) {
    const elements = new Set(elementsOf(read.output));
    const fresh = [...elements].filter((element) => !held.has(element));
    const gone = [...held].find((item) => !elements.has(item));
    if (gone !== undefined)
      return misordered(
        read,
        [previous!, adds.get(gone)![0]!, adds.get(fresh[0]!)![0]!],
        `with ${fresh[0]} and without ${gone}, but ${nameOf(previous!.process)} read ${gone} without ${fresh[0]}`,
      );
    const anomaly = placeAdds(fresh);
    if (anomaly) return anomaly;
    for (const element of fresh) raise(adds.get(element)![0]!, read);
    if (!place(read)) {
      const { op } = floor!;
      if (op.f === "add")
        return misordered(read, [op], `before anybody added ${canonicalString(op.input)}`);
      const later = new Set(elementsOf(op.output));
      const lost = [...elements].find((element) => !later.has(element))!;
      return misordered(
        op,
        [read, adds.get(lost)![0]!],
        `without ${lost}, which ${nameOf(read.process)} had read before`,
      );
    }
    raise(read, read);
    [held, previous] = [elements, read];
  }
  return (
    placeAdds([...adds.keys()].filter((key) => !held.has(key))) ??
    points.sort((a, b) => a.point - b.point).map(({ id }) => id)
  );
}

function misordered(
  offender: HistoryOperation,
  others: readonly HistoryOperation[],
  why: string,
): Anomaly {
  return {
    anomaly: "incompatible orders",
    offender,
    others,
    message: `${describeHistoryOperation(offender, true)}, ${why}.`,
  };
}
