/** The schedule of the transactions, their antidependencies and anomalies, and how many of all orders go wrong. */
import {
  defineChecks,
  errorCount,
  metricValue,
  nodeSelectors,
  figureMetric,
  type TableCell,
  type TableRow,
} from "#sdk";
import type { Database } from "./database.ts";
import { describeRead, type logEvents } from "./text.ts";
import { followHistory, NO_HISTORY } from "./history.ts";
import { DOCTORS, hasDocuments } from "./settings.ts";
import { misses } from "./store.ts";
import { ORDERS, type Tester } from "./tester.ts";

const { defineMetric } = defineChecks<typeof logEvents>();
const testers = nodeSelectors<Tester>("tester");
const stores = nodeSelectors<Database>("database");

/** The tester's results; null without a tester. */
export const orders = defineMetric<Tester["results"] | null>({
  id: "orders",
  start: () => null,
  step: (results, { node }) => testers.getContext(node)?.results ?? results,
  read(results) {
    if (!results) return [];
    const wrong = errorCount("wrong", "orders that go wrong", results.filter(Boolean).length);
    return [metricValue("played", "orders played", results.length), wrong];
  },
  figure(results) {
    if (!results) return null;
    const cells = ORDERS.map((order, i): TableCell => {
      const text = order.join("");
      if (i >= results.length) return { text, state: "open" };
      return { text, tone: results[i] ? "traitor" : "client" };
    });
    const row = (i: number) => ({ label: `${i + 1}`, cells: cells.slice(i, i + 4) });
    const below = `Measured: ${results.filter(Boolean).length} of ${results.length} go wrong. Computed: ${ORDERS.length - 2} overlap.`;
    const rows = [0, 4, 8, 12, 16].map(row);
    return { type: "table", title: "All orders", rows, ...(results.length > 0 && { below }) };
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

type Schedule = readonly TableRow[];

/** One more step of a doctor; the last six are kept. */
function append(rows: Schedule, by: string, cell: TableCell): Schedule {
  const label = String(Number(rows.at(-1)?.label ?? 0) + 1);
  const cells = DOCTORS.map((doctor) => (doctor === by ? cell : null));
  return DOCTORS.includes(by) ? [...rows, { label, cells }].slice(-6) : rows;
}
function fails(text: string) {
  return (rows: Schedule, { by }: { by: string }) => append(rows, by, { text, tone: "traitor" });
}

/** A schedule as textbooks draw it: a column for each client, and time runs downwards. */
export const schedule = defineMetric<Schedule>({
  id: "schedule",
  start: () => [],
  on: {
    log: {
      read: (rows, read) => append(rows, read.by, { text: describeRead(read.rows) }),
      wrote: (rows, { by, writes }) =>
        append(rows, by, { text: `writes ${Object.values(writes)[0]}` }),
      committed(rows, { by, writes }, _, { settings }) {
        const text = hasDocuments(settings) ? `replaces: ${Object.values(writes)[0]}` : "commits";
        return append(rows, by, { text, tone: "leader" });
      },
      late: fails("aborted"),
      dangerous: fails("aborted"),
      refused: fails("refused"),
      "rolled-back": fails("rolled back"),
    },
  },
  read: () => [],
  figure: (rows) => ({ type: "table", title: "Steps at the store", columns: DOCTORS, rows }),
});

/** An arrow from each reader to each writer that it has missed. */
export const antidependencies = figureMetric("antidependencies", (world) => {
  const { transactions = [] } = stores.getContext(stores.one(world)) ?? {};
  const arrows = transactions.flatMap((reader) =>
    transactions
      .filter((writer) => misses(reader, writer))
      .map((writer) => ({ from: reader.by, to: writer.by, tone: "candidate" as const })),
  );
  return { type: "arrows", arrows };
});
