/** The text that this protocol shows to learners. */
import type { LogEvents, NodeId, Parameter, Rule } from "#sdk";
import type { Values } from "./store.ts";
import { RULES } from "./settings.ts";

// What nodes tell of themselves. For a child, two friends look after a dog: “on call” is at home, and the store is the list on the fridge.

interface By {
  readonly by: NodeId;
}

export const formatValues = (values: Values): string =>
  Object.entries(values)
    .map(([key, value]) => `${key} ${value}`)
    .join(", ");

/** What somebody has read, in few words. */
export const describeRead = (values: Values): string => {
  const onCall = Object.values(values).filter((value) => value === "on").length;
  return `reads ${"patients" in values ? values["patients"] : `${onCall} on call`}`;
};

const BERENSON = "Berenson and others 1995";
const CAHILL = "Cahill, Röhm & Fekete 2008";

export const logEvents = {
  read: (_, { by, rows }: By & { readonly rows: Values }) => ({
    eli5: `${by} looks at the list and reads “${formatValues(rows)}”.`,
    expert: `${by}’s transaction reads ${formatValues(rows)}.`,
    weight: "detail",
  }),
  wrote: (_, { by, writes }: By & { readonly writes: Values }) => ({
    eli5: `${by} wants to write “${formatValues(writes)}”. It does not count yet.`,
    expert: `${by}’s transaction writes ${formatValues(writes)}. It has not committed.`,
    weight: "detail",
  }),
  committed: (_, { by, writes }: By & { readonly writes: Values }) => ({
    eli5: `Now what ${by} has done counts.`,
    expert: `${by}’s transaction commits${Object.keys(writes).length > 0 ? `: ${formatValues(writes)}` : ", having written nothing"}.`,
    source: BERENSON,
  }),
  late: (_, { by }: By) => ({
    label: "came late",
    eli5: `Somebody has changed that line since ${by} looked. ${by} must start again.`,
    expert: `First committer wins: somebody else has committed a write to the same data since ${by} read it. ${by}’s transaction is aborted.`,
    source: BERENSON,
    weight: "turn",
  }),
  refused: (_, { by }: By) => ({
    eli5: `Somebody has changed that sheet since ${by} looked. ${by} must start again.`,
    expert: `The document has changed since ${by} read it. The store refuses to replace it.`,
    source: "CouchDB documentation",
    weight: "turn",
  }),
  dangerous: (_, { by }: By) => ({
    label: "not serializable",
    eli5: `${by} has decided by a list that is no longer true. ${by} must start again.`,
    expert: `${by}’s transaction would complete a dangerous structure: two read–write antidependencies in a row. It is aborted.`,
    source: CAHILL,
    weight: "turn",
  }),
  "rolled-back": (_, { by }: By) => ({
    label: "rolled back",
    eli5: `${by} has gone away in the middle. What ${by} wanted to write is crossed out.`,
    expert: `${by}’s connection has ended. Its open transaction is rolled back.`,
    source: BERENSON,
  }),
  stays: (doctor) => ({
    eli5: `Nobody else would be there. So ${doctor} stays.`,
    expert: `${doctor} has read that nobody else is on call, and stays.`,
    source: CAHILL,
  }),
  "gave-up": (doctor, { unsure }: { readonly unsure: boolean }) => ({
    label: "gave up",
    eli5: `${doctor} gets no answer and gives up.`,
    expert: `${doctor} gets no answer and gives up. ${unsure ? "The commit was sent, so it may have happened." : "The commit was not sent, so nothing has happened."}`,
    weight: "detail",
  }),
} satisfies LogEvents;

/** What the promises are called. */
const source = "Berenson and others 1995; Adya, Liskov & O’Neil 2000";

export const invariantInfo = {
  "read-committed": {
    title: "Read committed: no dirty reads",
    eli5: "Nobody reads a line that is only written in pencil.",
    source,
  },
  "snapshot-isolation": {
    title: "Snapshot isolation: no lost updates, and reads can be repeated",
    eli5: "No change gets lost, and nothing changes while you look.",
    source,
  },
  serializable: {
    title: "Serializable: as if one transaction had come after another",
    eli5: "It comes out as if everybody had waited for their turn.",
    source,
  },
  "somebody-on-call": {
    title: "Somebody is always on call",
    eli5: "The dog is never alone.",
    source: "Cahill, Röhm & Fekete 2008",
  },
};

export const nobodyOnCall = (by: string) => ({
  eli5: `${by} has gone, too. Now the dog is alone.`,
  expert: `After the commit of ${by}’s transaction nobody is on call.`,
});

// The judge's anomalies by the names that Berenson and others gave them in 1995, and what has happened in each.

interface Named {
  readonly name: string;
  readonly eli5: string;
  readonly expert: string;
}

const named = (name: string, eli5: string, expert: string): Named => ({ name, eli5, expert });

const DIRTY_READ = named(
  "dirty read",
  "somebody has read a line that was only written in pencil",
  "one of them has read what another one had written but not committed",
);

const ANOMALIES: Readonly<Record<string, Named>> = {
  G0: named(
    "dirty write",
    "they have written over each other in turns",
    "they have overwritten each other before either had committed",
  ),
  G1a: DIRTY_READ,
  G1b: DIRTY_READ,
  G1c: DIRTY_READ,
  internal: named(
    "non-repeatable read",
    "the same line said something else at the second look",
    "the same transaction has read the same row twice, with two results",
  ),
  "lost update": named(
    "lost update",
    "both have counted on from the same number, so one of them is missing",
    "both have read the same version and written the next one, so one of the two updates is lost",
  ),
  "G-single": named(
    "read skew",
    "somebody has seen one half of a change and not the other",
    "one of them has seen a part of what another one did, and missed a part",
  ),
  "G2-item": named(
    "write skew",
    "each has decided by what the other was just changing",
    "each has read what the other one overwrites, so neither can have come last",
  ),
};
const OTHER = named(
  "not serializable",
  "no order of them explains what they have read",
  "no serial order explains what they have read",
);

const together = (who: readonly NodeId[]): string =>
  who.length > 1 ? `${who.slice(0, -1).join(", ")} and ${who.at(-1)}` : (who[0] ?? "");

/** @param anomaly by the judge's name. */
export function describeAnomaly(anomaly: string, who: readonly NodeId[]): Named {
  const { name, eli5, expert } = ANOMALIES[anomaly] ?? OTHER;
  const whose = together(who);
  return {
    name,
    eli5: `${whose}: ${eli5}.`,
    expert: `A ${name} in the transactions of ${whose}: ${expert}.`.replace("A not", "Not"),
  };
}

/** What the inspector's rows mean. */
export const help = {
  commits: "How many transactions have committed. A snapshot is such a number.",
  running: "Transactions that have begun, with the snapshot that each one reads.",
  transactions: "How many it has begun. The number is kept, so that none is used twice.",
  orders: "How many orders it has played.",
};

export const rules: readonly Rule[] = [
  {
    id: RULES.firstCommitterWins,
    label: "first committer wins",
    eli5: "If somebody has changed your line since you looked, you must start again. Without it you write over their change.",
    expert:
      "Snapshot isolation: a transaction aborts if another one has committed a write to the same row since its snapshot. Off: it overwrites what it has not seen.",
    source: "Berenson and others 1995",
    realWorld:
      "Oracle Database and PostgreSQL use a variant called first updater wins. The second writer waits for the row’s lock and fails if the first one commits, in Oracle with error ORA-08177.",
  },
  {
    id: RULES.serializable,
    label: "serializable",
    eli5: "If you have decided by something that somebody else was changing, you must start again. Without it two can decide by an old list.",
    expert:
      "Serializable level: a transaction aborts if it would complete two read–write antidependencies in a row. Off: the level is no more than snapshot isolation.",
    source: "Cahill, Röhm & Fekete 2008",
    realWorld:
      "PostgreSQL had no such check before version 9.1 of 2011: a transaction that asked for “serializable” got snapshot isolation (README-SSI in its source).",
  },
];

export const parameters: readonly Parameter[] = [
  {
    id: "isolation",
    label: "Isolation level",
    help: "How much transactions that run at the same time may see of each other.",
    values: [
      {
        value: "serializable",
        label: "Serializable",
        help: "As if one transaction had come after another.",
      },
      {
        value: "snapshot-isolation",
        label: "Snapshot",
        help: "Each transaction sees the data as they were when it began.",
      },
      {
        value: "read-committed",
        label: "Read committed",
        help: "Each statement sees what has been committed so far.",
      },
      {
        value: "read-uncommitted",
        label: "Read uncommitted",
        help: "Each statement also sees what others have written and not committed.",
      },
    ],
    atStart: true,
  },
  {
    id: "data",
    label: "Data model",
    help: "A relational store with transactions, or a document store that compares and replaces one document at a time.",
    values: [
      { value: "rows", label: "Rows", help: "A relational store, with the isolation above." },
      { value: "documents", label: "Documents", help: "Each doctor has a document." },
      { value: "document", label: "One document", help: "Both doctors stand in one document." },
    ],
    atStart: true,
  },
  {
    id: "clients",
    label: "Clients",
    help: "Two doctors, or a tester that plays two transactions in every order.",
    values: [
      { value: "doctors", label: "Doctors" },
      { value: "sign-off", label: "All interleavings: sign off", help: "Both doctors sign off." },
      { value: "admit", label: "All interleavings: admit", help: "Both admit a patient." },
    ],
    atStart: true,
  },
];
