/** The text that this protocol shows to learners. */
import type { LogEvents, NodeId, Outcome, Tag } from "#sdk";
import type { Conflict } from "./merging.ts";
import { owed } from "./local-copy.ts";
import type { ReplicaContext } from "./state.ts";

// Each note of a replica or a client as a sentence: to a child (five friends each keep a copy of the class's notice board; the hallway door between them can be shut), and to an expert with the paper's section.

/** The operation that a note is about. */
interface OperationData {
  readonly client: NodeId;
  readonly f: string;
  readonly key: string;
  readonly value: unknown;
}

/** Who answered the query, and who has stored what was written, by the time it was refused. */
interface RefusedOperation extends OperationData {
  readonly outcome: Outcome;
  readonly heard: readonly NodeId[];
  readonly stored: readonly NodeId[];
}

interface Unheard {
  readonly silent: readonly NodeId[];
}

interface View {
  readonly view: readonly NodeId[];
}

interface Conflicts {
  readonly conflicts: readonly Conflict[];
  readonly from: NodeId;
}

interface SiblingsData extends OperationData {
  readonly siblings: readonly unknown[];
}

/** What a client has read, and the newer version that it had met before. */
interface WentBack {
  readonly key: string;
  readonly value: unknown;
  readonly coordinator: NodeId;
  readonly tag: Tag | null;
  readonly met: Tag | undefined;
}

interface NoAnswer extends Omit<OperationData, "client"> {
  readonly replica: NodeId;
  readonly outcome: Outcome;
}

export const logEvents = {
  refused: (n, data: RefusedOperation) => {
    const { client, key, value, outcome, heard, stored } = data;
    const unsure = outcome === "unknown";
    return {
      label: "refused",
      eli5: unsure
        ? `${n} had begun to pin ${key} = ${text(value)} to the boards, but too few friends said “done”. Nobody can promise that it stays, nor that it goes.`
        : `${n} asked around, but only ${heard.length} of the boards could be seen. ${n} would rather say “ask later” than say something wrong.`,
      expert: unsure
        ? `${n} stored ${client}'s ${operation(data)} at ${list(stored)} only: no majority acknowledged within its patience, and the outcome is unknown.`
        : `${n} refused ${client}'s ${operation(data)}: only ${list(heard)} answered the query, and two minorities could disagree. The operation certainly had no effect.`,
      source: "Gilbert & Lynch 2002, Theorem 1; Attiya, Bar-Noy & Dolev 1995",
      weight: "turn",
    };
  },
  "read-repair": (
    n,
    { key, value, behind }: OperationData & { readonly behind: readonly NodeId[] },
  ) => ({
    label: "read repair",
    eli5: `${list(behind)} had an old note for ${key}. ${n} copies the newest, ${text(value)}, to the other boards before it answers.`,
    expert: `${n}'s query found ${list(behind)} behind; it writes ${key} = ${text(value)} back to a majority before it returns it, so that no later read can see the older value.`,
    source: "Attiya, Bar-Noy & Dolev 1995, §3",
  }),
  "handing-off": (n, context: Pick<ReplicaContext, "hints">) => {
    const who = owed(context);
    return {
      label: "handing off",
      eli5: `${n} still owes news to ${who.join(", ")} and knocks at the door again.`,
      expert:
        who.length === 1
          ? `${n} resends what ${who[0]} has not acknowledged; the hints stay on disk until then.`
          : `${n} resends what ${who.join(", ")} have not acknowledged; the hints stay on disk until then.`,
      source: "DeCandia 2007 §4.6, hinted handoff",
      weight: "detail",
    };
  },
  conflict: (n, { conflicts }: Conflicts) => ({
    label: "conflict",
    eli5: `${n} finds that two friends wrote without knowing of each other: ${conflicts.map(({ key, kept }) => `${key} is ${kept.map(text).join(" and ")}`).join("; ")}. It keeps both notes until somebody decides.`,
    expert: `${n} received versions concurrent with its own (neither vector covers the other) and keeps them as siblings: ${conflicts.map(({ key, kept }) => `${key} = {${kept.map(text).join(", ")}}`).join("; ")}.`,
    source: "DeCandia 2007 §4.4; Parker et al. 1983",
    // Told aloud by those who wrote; the others find the same a little later.
    weight: conflicts.some(({ own }) => own) ? "turn" : "detail",
  }),
  "write-lost": (n, { conflicts }: Conflicts) => {
    const all = conflicts.filter((conflict) => conflict.lost.length > 0);
    const own = all.some((conflict) => conflict.own);
    return {
      label: "write lost",
      eli5: `Two friends wrote without knowing of each other. ${n} keeps ${all.map((conflict) => `${conflict.key} = ${conflict.kept.map(text).join(", ")}`).join("; ")} and throws ${all.map((conflict) => conflict.lost.map(text).join(", ")).join("; ")} away, whatever its writer was told.`,
      expert: `Last write wins: ${dropped(all, n)}. Nobody asks whether that write was acknowledged.`,
      source: "DeCandia 2007 §6; Brewer 2012",
      weight: own ? "turn" : "detail",
    };
  },
  unread: (n, { client, key, value, siblings }: SiblingsData) => ({
    label: "both stay",
    eli5: `${client} pins ${key} = ${text(value)} without having read ${list(siblings)}. So ${n} lets both hang side by side.`,
    expert: `${client}'s write ${key} = ${text(value)} replaces only what its context covers, and ${client} has not read ${list(siblings)}: both stay as siblings.`,
    source: "DeCandia 2007 §4.4",
  }),
  merged: (n, { client, key, value, siblings }: SiblingsData) => ({
    label: "merged",
    eli5: `${n} had ${list(siblings)} side by side for ${key}. Now ${text(value)} takes the place of all of them.`,
    expert: `${client} had read the siblings ${list(siblings)}, and its write ${key} = ${text(value)} says so in its context. It replaces all of them, at every replica.`,
    source: "DeCandia 2007 §4.4",
  }),
  "primary-silent": (
    n,
    {
      primary,
      outcome,
      ...data
    }: OperationData & { readonly primary: NodeId | null; readonly outcome: Outcome },
  ) => ({
    label: "primary silent",
    eli5:
      outcome === "unknown"
        ? `${n} asked the head board at ${primary} and got no answer. Perhaps it was written there, perhaps not.`
        : `${n} asked the head board at ${primary} and got no answer.`,
    expert:
      outcome === "unknown"
        ? `${n} forwarded ${data.client}'s ${operation(data)} to the primary ${primary} and heard nothing within its patience; the outcome is unknown.`
        : `${n} forwarded ${data.client}'s ${operation(data)} to the primary ${primary} and heard nothing within its patience; the outcome is fail.`,
    source: "Alsberg & Day 1976",
  }),
  primary: (n, { view }: View) => ({
    label: "primary",
    eli5: `${n} keeps the head board now, and ${others(view, n)} copy from it.`,
    expert: `${n} has the lowest id in its view {${list(view)}}, has compared copies with all of it, and serves as primary.`,
    source: "Alsberg & Day 1976",
    weight: "turn",
  }),
  "not-everybody": (
    n,
    { missing, ...data }: OperationData & { readonly missing: readonly NodeId[] },
  ) => ({
    label: "not everybody",
    eli5: `Not everybody has copied ${data.key} = ${text(data.value)}: ${list(missing)} did not answer. ${n} cannot say “done”.`,
    expert: `${list(missing)} did not acknowledge ${data.client}'s ${operation(data)} in time. Some copies have it, so the outcome is unknown.`,
    source: "Alsberg & Day 1976",
  }),
  "store-stops": (n, { silent }: Unheard) => ({
    label: "store stops",
    eli5: `${n} does not hear ${list(silent)}. The rule is “all boards or none”, so it says no to everybody until they are back.`,
    expert: `${n} has not heard from ${list(silent)} for longer than a heartbeat allows. Without them a synchronous store can only stop: consistent, and unavailable on every side.`,
    source: "Gilbert & Lynch 2002; Brewer 2000",
    weight: "turn",
  }),
  "store-resumes": (n) => ({
    label: "store resumes",
    eli5: `${n} hears everybody again and goes on.`,
    expert: `Every peer of ${n} has been heard again; it serves after the primary has compared all copies.`,
    source: "Brewer 2000",
  }),
  "view-changed": (n, { view, silent }: View & Unheard) => ({
    label: "view changed",
    eli5: `${n} does not hear ${list(silent)}, takes them for gone, and goes on with ${others(view, n)}. If they are only behind a shut door, they think the same.`,
    expert: `${n} dropped ${list(silent)} from its view {${list(view)}}. A crash and a partition look alike from here; if it is a partition, the other side has a primary too: split brain.`,
    source: "Gilbert & Lynch 2002, §3; Brewer 2000",
    weight: "turn",
  }),
  "refused-stopped": (n, { silent, ...data }: OperationData & Unheard) => ({
    label: "refused stopped",
    eli5: `${n} says no to ${data.client}: ${list(silent)} cannot be heard.`,
    expert: `${n} refused ${data.client}'s ${operation(data)}: ${list(silent)} silent. It had no effect.`,
    source: "Gilbert & Lynch 2002",
  }),
  "went-back": (c, { key, value, coordinator, tag, met }: WentBack) => ({
    label: "went back",
    eli5: `${c} is told ${key} = ${text(value)}, but it has seen something newer before. That board is behind.`,
    expert: `${c} read ${key} = ${text(value)} from ${coordinator}, ${formatTag(tag)}, after it had met ${formatTag(met)}: its reads are not even monotonic.`,
    source: "Terry 1994, monotonic reads and read your writes",
  }),
  "no-answer": (c, { replica, outcome, ...data }: NoAnswer) => ({
    label: "no answer",
    eli5:
      outcome === "unknown"
        ? `${c} gets no answer from ${replica} and will ask another friend. Was ${data.key} = ${text(data.value)} written? Nobody can tell.`
        : `${c} gets no answer from ${replica} and will ask another friend.`,
    expert:
      outcome === "unknown"
        ? `${c} gave up on ${replica}; its ${operation(data)} may or may not have taken effect: it must not be repeated elsewhere. The next goes to another replica.`
        : `${c} gave up on ${replica}; its ${operation(data)} had no effect. The next goes to another replica.`,
    source: "Birrell & Nelson 1984",
  }),
} satisfies LogEvents;

/** What was kept and what was not, conflict by conflict. */
function dropped(all: readonly Conflict[], node: NodeId): string {
  return all
    .map(({ key, kept, lost }) => {
      const [won, gone] = [kept.map(text).join(", "), lost.map(text).join(", ")];
      return `${key} = ${won} has the higher tag, and ${gone} is dropped at ${node}`;
    })
    .join("; ");
}

function operation({ f, key, value }: Omit<OperationData, "client">): string {
  return f === "write" ? `write ${key} = ${text(value)}` : `read of ${key}`;
}

function formatTag(tag: Tag | null | undefined): string {
  return tag ? `tag ${tag.counter} by ${tag.by}` : "nothing";
}

function others(view: readonly NodeId[], node: NodeId): string {
  return list(view.filter((id) => id !== node));
}

function text(value: unknown): string {
  return typeof value === "string" || typeof value === "number" ? String(value) : "nothing";
}

function list(values: readonly unknown[]): string {
  return values.map(text).join(", ") || "nobody";
}

/** What the inspector’s rows are for, by their names. */
export const help = {
  phase: "What it is doing for a client.",
  view: "Whom it takes for being there; the lowest id is the primary.",
  hints: "Who has not acknowledged which key's present versions.",
  issued: "The highest counter given to a write of its own; none is given twice.",
  operations: "How many it has asked; the number is kept, so that none is used twice.",
  asks: "The nearest replica that it does not take for dead.",
  "last answer": "What the last operation came to.",
  coordinates:
    "The operation under way. A crash forgets it; its client then does not know what became of it.",
  found: "What replicas have answered to the query.",
};

/** For rows that their name does not identify. */
export const rowHelp = {
  key: "Value, tag (counter and writer), and the writes that its writer had seen; several side by side are siblings.",
};
