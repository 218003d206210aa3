/** The UI text for each type of fault that the counterexample search can inject. */
import { listOf, plural } from "../../../sim/text/plural.ts";
import type { FaultBudget } from "../../../worker/messages/searching.ts";

export interface FaultBudgetInfo {
  readonly key: keyof FaultBudget;
  readonly label: string;
  readonly help: string;
  /** Formats a count for use in a sentence, such as `2 crashes`. */
  readonly text: (count: number) => string;
}

export const FAULT_BUDGETS: readonly FaultBudgetInfo[] = [
  {
    key: "crashes",
    label: "Crashes",
    help: "A node crashes and loses everything that isn’t on disk. It may restart.",
    text: (count) => plural(count, "{n} crash", "{n} crashes"),
  },
  {
    key: "cuts",
    label: "Cuts",
    help: "A link is cut in one or both directions.",
    text: (count) => plural(count, "{n} cut", "{n} cuts"),
  },
  {
    key: "partitions",
    label: "Partitions",
    help: "The network splits into groups.",
    text: (count) => plural(count, "{n} partition", "{n} partitions"),
  },
  {
    key: "pauses",
    label: "Pauses",
    help: "A node freezes for a while, as in a garbage collection pause.",
    text: (count) => plural(count, "{n} pause", "{n} pauses"),
  },
  {
    key: "drops",
    label: "Lost messages",
    help: "A single message never arrives.",
    text: (count) => plural(count, "{n} lost message", "{n} lost messages"),
  },
  {
    key: "duplicates",
    label: "Duplicate messages",
    help: "A single message arrives twice.",
    text: (count) => plural(count, "{n} duplicate message", "{n} duplicate messages"),
  },
  {
    key: "delays",
    label: "Delayed messages",
    help: "A single message is delayed, so later ones can arrive first.",
    text: (count) => plural(count, "{n} delayed message", "{n} delayed messages"),
  },
  {
    key: "drifts",
    label: "Clock drift",
    help: "A node’s clock runs fast or slow.",
    text: (count) => plural(count, "{n} drifting clock", "{n} drifting clocks"),
  },
  {
    key: "fires",
    label: "Early timers",
    help: "A timer fires early.",
    text: (count) => plural(count, "{n} early timer", "{n} early timers"),
  },
  {
    key: "requests",
    label: "Requests",
    help: "A client sends a request.",
    text: (count) => plural(count, "{n} request", "{n} requests"),
  },
  {
    key: "betrayals",
    label: "Byzantine faults",
    help: "A node turns Byzantine and sends false messages.",
    text: (count) => plural(count, "{n} Byzantine fault", "{n} Byzantine faults"),
  },
];

/** Describes a fault budget, such as `at most 3 crashes, 2 cuts, and 1 partition`. Omits faults whose limit is 0. */
export function describeFaultBudget(budget: FaultBudget): string {
  const parts = FAULT_BUDGETS.filter(({ key }) => budget[key] > 0).map(({ key, text }) =>
    text(budget[key]),
  );
  return parts.length === 0 ? "no faults or extra requests" : `at most ${listOf(parts)}`;
}
