/** How the database, the doctors, and their statements are drawn. */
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
  type NodeView,
} from "#sdk";
import type { Database } from "./database.ts";
import type { Doctor } from "./doctor.ts";
import { describeWrite, help, logEvents, formatValues } from "./text.ts";
import type { TransactionMessage } from "./messages.ts";
import { DOCTORS, documentOf, hasDocuments, ICU } from "./settings.ts";
import {
  exists,
  inkOf,
  running,
  valuesOf,
  versionAt,
  type Key,
  type Store,
  type Values,
} from "./store.ts";
import { ORDERS, type Tester } from "./tester.ts";

const storing: StateStyle = {
  role: "database",
  tone: "leader",
  shape: "square",
  legend: "database",
};
const doctor = { ...clientStyle, legend: "doctor", role: "doctor" };
const testing = { ...clientStyle, role: "tester" };

const colorOf = (values: Values) => ({ value: inkOf(Object.values(values)[0]) });

const styles: MessageStyles<TransactionMessage> = {
  Read: {
    glyph: "circle",
    tone: "client",
    label: (m) => `read ${m.keys.join(", ")}`,
    legend: "read",
  },
  Scan: { glyph: "circle", tone: "client", label: "who’s in the ICU?" },
  Write: {
    glyph: "diamond",
    tone: "client",
    label: (m) => describeWrite(m.values),
    varies: ({ values }) => colorOf(values),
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
    label: (m) => formatValues(valuesOf(m.rows.filter(exists))),
    varies: ({ rows }) => colorOf(valuesOf(rows)),
    legend: "rows",
  },
  Written: { glyph: "bar", tone: "leader", label: "OK", legend: "OK" },
  Committed: { glyph: "star", tone: "leader", label: "committed", legend: "committed" },
  Aborted: { glyph: "cross", tone: "leader", label: "aborted", legend: "aborted" },
};

export const legend = createLegend([{ storing, doctor }], styles);

/** The database shows its first committed rows as pictures, and everything else as rows below them. */
const ROOM = { photos: 2, rows: 3 };
const TABLES = [DOCTORS, ["patients"], Object.keys(ICU)];

/** Returns the keys of the tables that transactions have used, so that a scene shows only the data that it's about. */
function keysInUse({ versions, transactions }: Store): readonly Key[] {
  const used = [
    ...versions.filter(({ writer }) => writer).map(({ key }) => key),
    ...transactions.flatMap(({ reads, writes }) => [...reads, ...Object.keys(writes)]),
  ];
  const keys = TABLES.filter((table) => table.some((key) => used.includes(key))).flat();
  return keys.length > 0 ? keys : ["patients"];
}

const labelOf = (key: Key, value: Values[Key]): string =>
  key === "patients" ? `${value} patients` : `${key}: ${value ?? "deleted"}`;

type Photo = NonNullable<NodeView["photos"]>[number];

/** Returns the picture of a row. In the child's story, the count is the dog's treats, and “on” means at home. */
function pictureOf({ key, value }: { readonly key: Key; readonly value: Values[Key] }): Photo {
  const photo = { value: inkOf(value), label: labelOf(key, value) };
  if (!DOCTORS.includes(key)) return { ...photo, subject: "bed", childSubject: "puppy" };
  return value === "on"
    ? { ...photo, subject: "doctor", childSubject: "house" }
    : { ...photo, subject: "house", childSubject: "beach" };
}

/** Returns the committed rows and, as far as there's room, their uncommitted writes and old versions. */
function contentsOf(db: Store): Pick<NodeView, "photos" | "rows"> {
  const keys = keysInUse(db);
  const committed = keys.map((key) => versionAt(db, key)).filter(exists);
  const pending = running(db).flatMap(({ by, writes }) =>
    Object.entries(writes).map(([key, value]) => ({
      key,
      value: inkOf(value),
      text: key === "patients" ? `${value} by ${by}` : labelOf(key, value),
      pending: true,
      title: `${by} hasn’t committed this write`,
    })),
  );
  const old = db.versions
    .filter((row) => exists(row) && row !== versionAt(db, row.key))
    .map(({ key, value }) => ({
      key,
      value: inkOf(value),
      text: key === "patients" ? `was ${value}` : `${key} was ${value}`,
      title: "An old version that a running transaction’s snapshot still needs",
    }));
  const rest = committed.slice(ROOM.photos).map(({ key, value }) => ({
    key,
    value: inkOf(value),
    text: labelOf(key, value),
  }));
  const rows = [...rest, ...pending, ...old]
    .slice(0, ROOM.rows)
    .toSorted((a, b) => keys.indexOf(a.key) - keys.indexOf(b.key));
  return { photos: committed.slice(0, ROOM.photos).map(pictureOf), rows };
}

/**
 * Returns a cell for each version of a row or document, with old versions in gray. An uncommitted write appears after
 * an arrow, in the cell of the version that its transaction sees.
 */
function cellsOf(db: Store & Pick<Database, "parameters">): readonly Cell[] {
  const shown = keysInUse(db).flatMap((key) => db.versions.filter((row) => row.key === key));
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
    return { text, settled: open.size === 0, title, ...color };
  });
}

function modeOf(db: Database): string {
  if (!hasDocuments(db)) return db.parameters["isolation"]!.replace("-", " ");
  return db.parameters["data"] === "document" ? "one document" : "two documents";
}

/** The ward's words for the operations whose names in a script aren't plain English. */
const REQUESTS: Readonly<Record<string, string>> = {
  admit: "admit a patient",
  count: "count patients",
  "sign-off": "sign off",
  "sign-on": "sign on",
  "icu-admit": "move Lee in",
  "icu-discharge": "move Lee out",
  "icu-list": "check the ICU",
};

/** What a doctor says when an operation succeeds, given its result. */
const ANSWERS: Readonly<Record<string, (result: string) => string>> = {
  admit: (result) => `Saved ${result}`,
  count: (result) => `Read ${result}`,
  "sign-off": (result) => (result === "off" ? "I’m leaving" : "I’m staying"),
  "sign-on": () => "I’m back",
  "icu-admit": () => "Lee is in",
  "icu-discharge": () => "Lee is out",
  "icu-list": (result) => `Saw ${result}`,
};

/** Says what a doctor's running transaction last read, or asks for it before the first read returns. */
function progressOf({ task, answers }: Doctor): string {
  const rows = answers.findLast((answer) => answer.type === "Rows")?.rows;
  const values = rows && valuesOf(rows.filter(exists));
  if (task.startsWith("icu"))
    return values ? `I see ${Object.keys(values).join(", ")}` : "Who’s there?";
  if (!task.startsWith("sign")) return values ? `I see ${values["patients"]}` : "How many?";
  if (!values) return "Who’s on?";
  const onCall = DOCTORS.filter((id) => values[id] === "on");
  return onCall.length === DOCTORS.length ? "We’re both on" : `${onCall[0] ?? "No one"} is on`;
}

const shared = { logEvents, help, message: createMessageRenderer(styles) };

export const renderers = {
  database: createRenderer<Database, Store>({
    body: "database",
    room: ROOM,
    ...shared,
    stateStyles: { idle: storing, busy: storing },
    view(db) {
      const open = running(db).map(
        ({ by, snapshot }) => `${by} reads ${Math.min(snapshot, db.commits)}`,
      );
      return {
        cells: cellsOf(db),
        ...contentsOf(db),
        caption: modeOf(db),
        fields: [
          ...onDisk({ commits: db.commits }),
          ...inMemory({ running: open.join(", ") || "none" }),
        ],
      };
    },
    down({ versions, commits = 0 }) {
      const db = versions && { versions, commits, transactions: [], parameters: {} };
      return { ...(db && { cells: cellsOf(db), ...contentsOf(db) }), fields: onDisk({ commits }) };
    },
  }),
  client: createRenderer<Doctor>({
    body: "user",
    room: {},
    ...shared,
    stateStyles: { idle: doctor, busy: doctor, waiting: doctor },
    request: ({ f }) => REQUESTS[f],
    answer: ({ operation, outcome, value }) =>
      outcome === "ok" ? { text: ANSWERS[operation.f]!(value as string), note: undefined } : {},
    view(context, stateName) {
      const { task, last, number } = context;
      const ended =
        stateName === "waiting"
          ? "trying again …"
          : `${REQUESTS[task] ?? task}: ${last ? (last.value as string) : "gave up"}`;
      const caption = stateName === "busy" ? progressOf(context) : ended;
      return { ...(task && { caption }), fields: onDisk({ transactions: number }) };
    },
  }),
  tester: createRenderer<Tester>({
    body: "user",
    room: { role: true, cells: 1 },
    ...shared,
    stateStyles: { asking: testing, done: testing },
    view: ({ results }) => ({
      caption: `test ${Math.min(results.length + 1, ORDERS.length)} of ${ORDERS.length}`,
      fields: inMemory({ interleavings: results.length }),
    }),
  }),
};
