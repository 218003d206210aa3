/** The schedule, its anomalies, and how many interleavings go wrong. */
import {
  defineChecks,
  errorCount,
  metricValue,
  nodeSelectors,
  type NodeId,
  type TableCell,
} from "#sdk";
import { describeRead, describeWrite, parameters, type logEvents } from "./text.ts";
import { followHistory, NO_HISTORY, type History } from "./history.ts";
import { DOCTORS, hasDocuments } from "./settings.ts";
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

interface Step {
  readonly by: NodeId;
  readonly cell: TableCell;
  /** The name of the anomaly that this step caused. */
  readonly anomaly?: string;
}

interface Schedule {
  readonly steps: readonly Step[];
  /** Whether earlier steps were dropped to make room. */
  readonly isCut: boolean;
  readonly history: History;
}

/** The number of steps that the schedule shows. */
const SHOWN = 6;

function append(state: Schedule, by: NodeId, cell: TableCell): Schedule {
  if (!DOCTORS.includes(by)) return state;
  const steps = [...state.steps, { by, cell }];
  return { ...state, steps: steps.slice(-SHOWN), isCut: steps.length > SHOWN };
}

/** The colors of reads (blue) and writes (purple), which differ from those of aborts and anomalies. */
const [READ, WRITE] = [1, 4];

/** Returns a narrow cell with the verb on its own line. */
const cellOf = (text: string, epoch: number): TableCell => ({
  text: text.replace(" ", "\n").replace(", ", "\n"),
  epoch,
});

function fails(text: string) {
  return (state: Schedule, { by }: { by: NodeId }) => append(state, by, { text, tone: "leader" });
}

/** The latest steps in the order that the database ran them, with a row for each doctor. Anomalies are red. */
export const schedule = defineMetric<Schedule>({
  id: "schedule",
  start: () => ({ steps: [], isCut: false, history: NO_HISTORY }),
  on: {
    log: {
      read: (state, { by, rows }) => append(state, by, cellOf(describeRead(rows), READ)),
      wrote: (state, { by, writes }) => append(state, by, cellOf(describeWrite(writes), WRITE)),
      committed: (state, { by, writes }, _, { settings }) =>
        append(
          state,
          by,
          hasDocuments(settings) ? cellOf(describeWrite(writes), WRITE) : { text: "commit" },
        ),
      late: fails("abort"),
      invalid: fails("abort"),
      dangerous: fails("abort"),
      refused: fails("rejected"),
      "rolled-back": fails("roll\nback"),
    },
  },
  step(state, step, world) {
    const history = followHistory(state.history, step, world);
    if (history === state.history) return state;
    const found = history.newest === state.history.newest ? null : history.newest;
    const last = state.steps.findLast(({ by }) => by === found?.nodes[0]);
    const steps = state.steps.map((old) => (old === last ? { ...old, anomaly: found!.name } : old));
    return { ...state, steps, history };
  },
  read: () => [],
  figure({ steps, isCut }, { settings }) {
    const flagged = steps.findLast(({ anomaly }) => anomaly);
    const rows = DOCTORS.map((label) => ({
      label,
      cells: steps.map(({ by, cell, anomaly }): TableCell | null => {
        if (by !== label) return null;
        return anomaly ? { text: `${cell.text}!`, tone: "traitor" } : cell;
      }),
    }));
    const levels = parameters.find(({ id }) => id === "isolation")!.values;
    const level = levels.find(({ value }) => value === settings.parameters["isolation"])!.label;
    const plain = `Schedule${isCut ? " (latest steps)" : ""}${hasDocuments(settings) ? "" : ` · ${level}`}`;
    const title = flagged ? `Schedule: ${flagged.anomaly}!` : plain;
    return { type: "table", title, rows };
  },
});
