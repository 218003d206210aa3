/** Describes violations of causal models and session guarantees in English. */
import { formatValue } from "../../../sim/operation.ts";
import { formatSeconds } from "../../../sim/time.ts";
import type { History, HistoryOperation } from "../../operation.ts";
import { nameOf } from "../../describe.ts";
import { canonicalString } from "../../value.ts";
import type { Consistency } from "../../verdict.ts";
import type { Evidence } from "./witness.ts";
import type { Pattern } from "./pattern.ts";

interface Description {
  readonly anomaly: string;
  readonly eli5: string;
  readonly expert: string;
}

export function describe(
  history: History,
  consistency: Consistency,
  { pattern, alone, ids }: Evidence,
): Description {
  const operationOf = new Map(history.operations.map((op) => [op.id, op]));
  const at = (index: number | undefined) =>
    index === undefined ? undefined : operationOf.get(alone.list[index]!.id);
  const story = ids.map((id) => describeHistoryOperation(operationOf.get(id)!)).join("; ");
  const repeated = alone.list.some(({ candidates }) => candidates.length > 1)
    ? ", whichever of the equal writes each read returned"
    : "";
  const anomaly = anomalyOf(consistency, pattern);
  const { eli5, expert } = describePattern(history, consistency, pattern, {
    read: at(pattern.read),
    newer: at(pattern.newer),
    sourceless: pattern.name === "WriteCOInitRead" || pattern.name === "WriteHBInitRead",
  });
  return {
    anomaly,
    eli5: `${eli5}.`,
    expert:
      pattern.name === "ThinAirRead"
        ? `${expert} (${anomaly}).`
        : `${expert}${repeated} (${anomaly}): ${story}.`,
  };
}

interface Part {
  readonly read: HistoryOperation | undefined;
  readonly newer: HistoryOperation | undefined;
  readonly sourceless: boolean;
}

function describePattern(
  history: History,
  consistency: Consistency,
  pattern: Pattern,
  { read, newer, sourceless }: Part,
): { eli5: string; expert: string } {
  switch (pattern.name) {
    case "ThinAirRead": {
      const [value, key] = [read!.output, canonicalString(read!.key)];
      const failed = history.operations.find(
        (op) =>
          op.outcome === "fail" &&
          op.output === undefined &&
          canonicalString(op.key) === key &&
          canonicalString(op.input) === canonicalString(value),
      );
      return failed
        ? {
            eli5: `${describeRead(read!)} although ${nameOf(failed.process)}'s write of it had failed`,
            expert: `${describeHistoryOperation(read!)}, which only ${nameOf(failed.process)}'s failed write ever wrote`,
          }
        : {
            eli5: `${describeRead(read!)}, which nobody ever wrote`,
            expert: `${describeHistoryOperation(read!)}, which no operation wrote`,
          };
    }
    case "CyclicCO":
      return {
        eli5: "Cause and effect go in a circle: a value was read before it could be written",
        expert: "Program order and reads-from form a cycle",
      };
    case "WriteCOInitRead":
    case "WriteCORead":
      return {
        eli5: `${describeRead(read!)} although it must have known about ${describeWrite(newer!)} by then`,
        expert: sourceless
          ? `${describeRead(read!)} although ${describeWrite(newer!)} is in the read's causal past`
          : `${describeRead(read!)} although ${describeWrite(newer!)}, which overwrites that in causal order, is in the read's causal past`,
      };
    case "CyclicCF":
      return {
        eli5: "The copies didn't agree on the order of the writes, because no order fits what was read",
        expert:
          "No single order of the conflicting writes makes each read return the last one in its causal past",
      };
    case "read-your-writes":
      return {
        eli5: `${describeRead(read!)} although it had written ${formatValue(newer!.input)} itself`,
        expert: `${describeRead(read!)} although its own ${describeWrite(newer!, false)} comes before the read in program order and cannot come before the write that it returned`,
      };
    case "monotonic-reads":
      return {
        eli5: `${describeRead(read!)} although it had already seen that replaced by ${formatValue(newer?.input)}`,
        expert: `${describeRead(read!)} after it had seen that replaced by ${formatValue(newer?.input)}: its reads go back in time`,
      };
    case "WriteHBInitRead":
    case "CyclicHB":
      return {
        eli5: `No order of all writes explains the sequence of values that ${nameOf(pattern.process!)} read`,
        expert: unexplained(consistency, nameOf(pattern.process!)),
      };
  }
}

/** Returns a sentence saying that no order of writes allowed by the consistency model explains this process's reads. */
function unexplained(consistency: Consistency, process: string): string {
  switch (consistency) {
    case "pram":
      return `No order of all writes that respects each process's program order explains all reads of ${process}`;
    case "monotonic-writes":
      return `No order of all writes that respects the order of each process's writes explains all reads of ${process}`;
    case "writes-follow-reads":
      return `No order of all writes in which every write follows what its writer had read explains all reads of ${process}`;
    default:
      return `No order of all writes that respects causal order explains all reads of ${process}`;
  }
}

/**
 * Returns the name to report for a violation: a name from the literature such as `CyclicCO` for causal models, or a
 * descriptive name for the other models.
 */
function anomalyOf(consistency: Consistency, { name }: Pattern): string {
  if (name === "ThinAirRead") return name;
  if (name === "read-your-writes") return "own write not read";
  if (name === "monotonic-reads") return "non-monotonic read";
  switch (consistency) {
    case "pram":
    case "monotonic-writes":
      return "writes out of order";
    case "writes-follow-reads":
      return "effect without its cause";
    default:
      return name;
  }
}

function describeRead({ process, key, output }: HistoryOperation): string {
  return `${nameOf(process)} read ${named(key, output)}`;
}

function describeWrite({ process, key, input }: HistoryOperation, whose = true): string {
  return whose
    ? `${nameOf(process)}'s write of ${named(key, input)}`
    : `write of ${named(key, input)}`;
}

/** Describes an operation, as in `c1 wrote x = 2 at 3.90 s`. */
function describeHistoryOperation(op: HistoryOperation): string {
  const { process, key, input, outcome, time } = op;
  const when = time?.returned ?? time?.called;
  const at = when === undefined ? "" : ` at ${formatSeconds(when)}`;
  const isRead = op.f === "read" || op.f === "get";
  if (isRead) return `${describeRead(op)}${at}`;
  const unsure = outcome === "unknown" ? " (outcome unknown)" : "";
  return `${nameOf(process)} wrote ${named(key, input)}${at}${unsure}`;
}

function named(key: string | null, value: unknown): string {
  return key === null ? formatValue(value) : `${key} = ${formatValue(value)}`;
}
