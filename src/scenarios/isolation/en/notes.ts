/** What nodes tell of themselves. For a child, two friends look after a dog: “on call” is at home, and the store is the list on the fridge. */
import type { NodeId } from "../../../kernel/behavior.ts";
import type { LogEvents } from "../../../protocols/notes.ts";
import type { Values } from "../store.ts";

interface By {
  readonly by: NodeId;
}

export const tell = (values: Values): string =>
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
    eli5: `${by} looks at the list and reads “${tell(rows)}”.`,
    expert: `${by}’s transaction reads ${tell(rows)}.`,
    weight: "detail",
  }),
  wrote: (_, { by, writes }: By & { readonly writes: Values }) => ({
    eli5: `${by} wants to write “${tell(writes)}”. It does not count yet.`,
    expert: `${by}’s transaction writes ${tell(writes)}. It has not committed.`,
    weight: "detail",
  }),
  committed: (_, { by, writes }: By & { readonly writes: Values }) => ({
    eli5: `Now what ${by} has done counts.`,
    expert: `${by}’s transaction commits${Object.keys(writes).length > 0 ? `: ${tell(writes)}` : ", having written nothing"}.`,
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
