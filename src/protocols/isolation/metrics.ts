/** The anomalies, and how many interleavings go wrong. */
import {
  defineChecks,
  errorCount,
  metricValue,
  nodeSelectors,
  type NodeId,
  type TableCell,
} from "#sdk";
import type { logEvents } from "./text.ts";
import { followHistory, NO_HISTORY } from "./history.ts";
import { DOCTORS } from "./settings.ts";
import { ORDERS, type Tester } from "./tester.ts";

const { defineMetric } = defineChecks<typeof logEvents>();
const testers = nodeSelectors<Tester>("tester");

interface Orders {
  /** The tester's results, or null if there is no tester. */
  readonly results: Tester["results"] | null;
  /** The indexes of the interleavings in which a doctor's transaction was aborted. */
  readonly aborted: readonly number[];
}

function afterAbort(state: Orders, { by }: { readonly by: NodeId }): Orders {
  const index = state.results?.length;
  if (index === undefined || !DOCTORS.includes(by) || state.aborted.includes(index)) return state;
  return { ...state, aborted: [...state.aborted, index] };
}

/** Shows every interleaving, and marks those that went wrong or needed an abort. */
export const orders = defineMetric<Orders>({
  id: "orders",
  start: () => ({ results: null, aborted: [] }),
  on: { log: { late: afterAbort, invalid: afterAbort, dangerous: afterAbort } },
  step(state, { node }) {
    const results = testers.getContext(node)?.results ?? state.results;
    return results === state.results ? state : { ...state, results };
  },
  read({ results }) {
    if (!results) return [];
    const wrong = errorCount(
      "wrong",
      "interleavings that go wrong",
      results.filter(Boolean).length,
    );
    return [metricValue("played", "interleavings tested", results.length), wrong];
  },
  figure({ results, aborted }) {
    if (!results) return null;
    const cells = ORDERS.map((order, i): TableCell => {
      const text = order.map((step) => (step === "a" ? "▲" : "○")).join("");
      if (i >= results.length) return { text, state: "open" };
      if (results[i]) return { text: `${text} ✗`, tone: "traitor" };
      return { text: `${text} ${aborted.includes(i) ? "↻" : "✓"}`, tone: "client" };
    });
    const row = (i: number) => ({ label: "", cells: cells.slice(i, i + 3) });
    const aborts = aborted.length > 0 ? ` Aborts (↻): ${aborted.length}.` : "";
    const below = `${results.filter(Boolean).length} of ${results.length} go wrong.${aborts}`;
    const rows = [0, 3, 6, 9, 12, 15, 18].map(row);
    return {
      type: "table",
      title: "Every schedule (▲ Ann, ○ Bob)",
      rows,
      ...(results.length > 0 && { below }),
    };
  },
});

/** Counts each anomaly when it happens, and names it at its client when the operation ends. */
export const anomalies = defineMetric({
  id: "anomalies",
  start: () => NO_HISTORY,
  step: followHistory,
  read: (history) => [errorCount("anomalies", "anomalies", history.anomalies)],
  annotate({ shown }, before) {
    if (!shown || shown === before.shown) return null;
    const { name, eli5, expert, nodes, events } = shown;
    return { node: nodes[0]!, word: name, eli5, expert, cause: events[0]! };
  },
});
