/** Describes transaction anomalies in English. */
import { listOf } from "../../../sim/text/plural.ts";
import { formatSeconds } from "../../../sim/time.ts";
import { formatValue } from "../../describe.ts";
import type { Arrow, Consistency } from "../../verdict.ts";
import type { Dependency } from "./dependencies.ts";
import type { AnomalyProof } from "./result.ts";
import { nameOf } from "./phenomena.ts";
import type { Transaction, Transactions } from "./transaction.ts";

export interface Description {
  readonly anomaly: string;
  readonly eli5: string;
  readonly expert: string;
  readonly cycle?: readonly Arrow[];
}

const KINDS = { ww: "ww", wr: "wr", rw: "rw", rt: "real time", so: "session" } as const;

export function describeAnomalyProof(
  { list }: Transactions,
  result: AnomalyProof | null,
  level: Consistency,
): Description {
  if (!result) {
    const names = [...list.map(nameOf)].join(", ");
    return {
      anomaly: "no order",
      eli5: `No order of ${names} explains what they read.`,
      expert: `All orders of ${names} were tried: none is ${level} with what they read.`,
    };
  }
  const { anomaly, cycle } = result;
  if (!cycle) return { anomaly, eli5: `${result.eli5}.`, expert: `${result.expert} (${anomaly}).` };
  const names = [...new Set(cycle.map(({ from }) => from))].map((index) => nameOf(list[index]!));
  const arrows = cycle.map((edge): Arrow => ({
    from: list[edge.from]!.id,
    to: list[edge.to]!.id,
    kind: KINDS[edge.kind],
    reason: describeEdge(list, edge),
  }));
  const edges = arrows.map(({ kind, reason }) => `${reason} (${kind})`).join("; ");
  return {
    anomaly,
    cycle: arrows,
    eli5: `${describeSimply(anomaly, names)}.`,
    expert: `${anomaly}, a dependency cycle: ${edges}. So each would have to come before itself.`,
  };
}

/** Explains why one transaction follows another, in a clause whose subject is the later transaction. */
function describeEdge(
  list: readonly Transaction[],
  { kind, from, to, key, old, value }: Dependency,
): string {
  const [earlier, later] = [list[from]!, list[to]!];
  const wrote = later.actions.some(([f, other]) => f === "append" && other === key)
    ? `${nameOf(later)} appended ${formatValue(value)} to ${key}`
    : `${nameOf(later)} wrote ${key} = ${formatValue(value)}`;
  switch (kind) {
    case "ww":
      return `${wrote} after ${nameOf(earlier)}'s ${formatValue(old)}`;
    case "wr":
      return `${nameOf(later)} read ${nameOf(earlier)}'s ${formatValue(old)} from ${key}`;
    case "rw":
      return `${wrote}, which ${nameOf(earlier)} did not see`;
    case "so":
    case "rt":
      return earlier.operation.process === later.operation.process
        ? `${nameOf(later)} came after ${nameOf(earlier)} in the same process`
        : `${nameOf(later)} began${at(later.operation.time?.called)} after ${nameOf(earlier)} had returned${at(earlier.operation.time?.returned)}`;
  }
}

function at(time: number | null | undefined): string {
  return time === null || time === undefined ? "" : ` at ${formatSeconds(time)}`;
}

function describeSimply(anomaly: string, names: readonly string[]): string {
  const all = listOf(names);
  if (anomaly.endsWith("-realtime"))
    return `${all} don't fit any order that puts finished transactions before later ones`;
  if (anomaly.endsWith("-process"))
    return `${all} don't fit any order in which each client sees its own earlier transactions`;
  switch (anomaly) {
    case "G0":
      return `${all} took turns overwriting each other, so none of them could have come first`;
    case "G1c":
      return `${all} each built on another's work in a circle, so none of them could have come first`;
    case "G2-item":
      return `${all} each missed another's write, so none of them could have come last`;
    default:
      return `Among ${all}, one saw part of what the others did and missed the rest`;
  }
}
