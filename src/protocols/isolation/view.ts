/** How the store, its clients and their statements show. */
import {
  clientStyle,
  inMemory,
  createLegend,
  createMessageRenderer,
  onDisk,
  createRenderer,
  type Cell,
  type MessageStyles,
  type StateStyle,
} from "#sdk";
import type { Database } from "./database.ts";
import type { Doctor } from "./doctor.ts";
import { help, logEvents, formatValues } from "./text.ts";
import type { TransactionMessage } from "./messages.ts";
import { DOCTORS, documentOf, hasDocuments } from "./settings.ts";
import { running, valuesOf, versionAt, type Store } from "./store.ts";
import { ORDERS, type Tester } from "./tester.ts";

const storing: StateStyle = { role: "store", tone: "leader", shape: "square", legend: "store" };
const doctor = { ...clientStyle, legend: "doctor", role: "doctor" };
const testing = { ...clientStyle, role: "tester" };

const styles: MessageStyles<TransactionMessage> = {
  Read: {
    glyph: "circle",
    tone: "client",
    label: (m) => `read ${m.keys.join(", ")}`,
    legend: "read",
  },
  Write: {
    glyph: "diamond",
    tone: "client",
    label: (m) => `write ${formatValues(m.values)}`,
    legend: "write",
  },
  Commit: { glyph: "star", tone: "client", label: "commit", legend: "commit" },
  Rollback: { glyph: "cross", tone: "client", label: "roll back" },
  Replace: {
    glyph: "diamond",
    tone: "client",
    label: ({ values }) => `replace ${formatValues(values)}`,
  },
  Rows: {
    glyph: "circle",
    tone: "leader",
    label: (m) => formatValues(valuesOf(m.rows)),
    legend: "rows",
  },
  Written: { glyph: "bar", tone: "leader", label: "noted", legend: "noted" },
  Committed: { glyph: "star", tone: "leader", label: "committed", legend: "committed" },
  Aborted: { glyph: "cross", tone: "leader", label: "aborted", legend: "aborted" },
};

export const legend = createLegend([{ storing, doctor }], styles);

/**
 * A cell for each version of a row or document; an old version is grey. An uncommitted write follows, behind an arrow, the version that
 * its transaction sees. Once the doctors' rows or the patients' row are in use, unused ones are left out.
 */
function cellsOf(db: Store & Pick<Database, "parameters">): readonly Cell[] {
  const used = [
    ...db.versions.filter(({ writer }) => writer).map(({ key }) => key),
    ...db.transactions.flatMap(({ reads, writes }) => [...reads, ...Object.keys(writes)]),
  ].flatMap((key) => (DOCTORS.includes(key) ? DOCTORS : key));
  const shown = db.versions.filter(({ key }) => used.length === 0 || used.includes(key));
  shown.sort((a, b) => Number(a.key > b.key) - Number(a.key < b.key));
  return shown.flatMap((version) => {
    const { key } = version;
    const [first, ...others] = documentOf(key, db);
    if (key !== first) return [];
    const readers = running(db).filter(({ snapshot }) => versionAt(db, key, snapshot) === version);
    const open = new Set(readers.flatMap(({ writes }) => writes[key] ?? []));
    const values = valuesOf([version, ...others.map((other) => versionAt(db, other))]);
    const text = [formatValues(values), ...open].join("→");
    const title = `${text}: ${open.size > 0 ? "the last value is not committed" : "committed"}`;
    const color = version === versionAt(db, key) && { epoch: 1 };
    // With a value, even an empty one, the cells may take more room.
    return { text, value: "", settled: open.size === 0, title, ...color };
  });
}

const shared = { logEvents, help, message: createMessageRenderer(styles) };

export const renderers = {
  database: createRenderer<Database, Store>({
    body: "database",
    ...shared,
    stateStyles: { idle: storing, busy: storing },
    view(db) {
      const open = running(db).map(
        ({ by, snapshot }) => `${by} reads ${Math.min(snapshot, db.commits)}`,
      );
      return {
        cells: cellsOf(db),
        caption: hasDocuments(db)
          ? "document store"
          : db.parameters["isolation"]!.replace("-", " "),
        fields: [
          ...onDisk({ commits: db.commits }),
          ...inMemory({ running: open.join(", ") || "none" }),
        ],
      };
    },
    down: ({ versions = [], commits = 0 }) => ({
      cells: cellsOf({ versions, commits, transactions: [], parameters: {} }),
      fields: onDisk({ commits }),
    }),
  }),
  client: createRenderer<Doctor>({
    body: "user",
    ...shared,
    stateStyles: { idle: doctor, busy: doctor, waiting: doctor },
    view({ task, last, number }, stateName) {
      const result =
        stateName === "waiting" ? "tries again" : last ? String(last.value) : "gave up";
      const caption = stateName === "busy" ? `${task} …` : `${task}: ${result}`;
      return { ...(task && { caption }), fields: onDisk({ transactions: number }) };
    },
  }),
  tester: createRenderer<Tester>({
    body: "user",
    ...shared,
    stateStyles: { asking: testing, done: testing },
    view: ({ results }) => ({
      caption: `order ${Math.min(results.length + 1, ORDERS.length)} of ${ORDERS.length}`,
      fields: inMemory({ orders: results.length }),
    }),
  }),
};
