/** The text that this protocol shows to learners. */
import { formatValue, plural, type LogEvents, type Narration, type NodeId } from "#sdk";
import type { Epoch, LogPosition } from "./messages.ts";

// Each note of primary–backup replication as a sentence: to a child (a writer, two copyists, a caretaker), and to an expert with its source.

const ALSBERG = "Alsberg & Day 1976";
const GRAY = "Gray & Reuter 1993 §12.6";

interface InEpoch {
  readonly epoch: Epoch;
}

/** `waits`: for how many backups. */
interface Wrote {
  readonly client: NodeId;
  readonly key: string;
  readonly waits: number;
  readonly alone: boolean;
}

/** Clients that are answered now. */
interface Answered {
  readonly clients: readonly NodeId[];
}

/** The lengths of the log that it follows now, and of what it has given up for it. */
interface Joined extends InEpoch {
  readonly primary: NodeId;
  readonly length: number;
  readonly dropped: number;
}

/** An epoch that is over, and the one that has taken its place. */
interface Outdated extends InEpoch {
  readonly newer: Epoch;
}

interface OfPrimary extends InEpoch {
  readonly primary: NodeId;
}

/** `longest`: whether logs were compared. */
interface Chose extends OfPrimary {
  readonly length: number;
  readonly answered: readonly NodeId[];
  readonly longest: boolean;
}

/** What the primary does with a new write. */
function waitingFor(n: NodeId, { client, key, waits }: Wrote): Pick<Narration, "eli5" | "expert"> {
  switch (waits) {
    case 0:
      return {
        eli5: `${n} writes down what ${client} wants and says “done” at once. The copyists get it later.`,
        expert: `${n} wrote ${key} to its log and acknowledges it to ${client}; no backup has it yet.`,
      };
    case 1:
      return {
        eli5: `${n} writes down what ${client} wants and waits until one copyist has it, too.`,
        expert: `${n} wrote ${key} to its log and waits for one backup before it answers ${client}.`,
      };
    default:
      return {
        eli5: `${n} writes down what ${client} wants and waits until all copyists have it, too.`,
        expert: `${n} wrote ${key} to its log and waits for every backup before it answers ${client}.`,
      };
  }
}

export const logEvents = {
  wrote: (n, wrote: Wrote) => ({
    ...waitingFor(n, wrote),
    source: ALSBERG,
  }),
  answers: (
    n,
    { clients, by, waits }: Answered & { readonly by: NodeId; readonly waits: number },
  ) => ({
    eli5: `${by} has copied it, too. Now ${n} says “done” to ${clients.join(", ")}.`,
    expert: `With the acknowledgement of ${by} enough backups hold the write: ${n} answers ${clients.join(", ")}.`,
    source: waits === 1 ? "MySQL manual, semisynchronous replication" : GRAY,
  }),
  "answers-alone": (n, { clients }: Answered) => ({
    eli5: `${n} has waited long enough for its copyists and says “done” to ${clients.join(", ")} by itself.`,
    expert: `${n} timed out on its backups, answers ${clients.join(", ")}, and is asynchronous until one has caught up.`,
    source: "MySQL manual, rpl_semi_sync_source_timeout",
    weight: "turn",
  }),
  joined: (n, { primary, epoch, length, dropped }: Joined) =>
    dropped > 0
      ? {
          eli5: `${n} copies the whole book of ${primary}. What it had written itself and the other lacks is torn out.`,
          expert: `${n} joined epoch ${epoch} with the log of ${primary} and gave up ${plural(dropped, "{n} entry", "{n} entries")} of its own.`,
          source: ALSBERG,
          weight: "turn",
        }
      : {
          eli5: `${n} copies from ${primary} now.`,
          expert: `${n} joined epoch ${epoch} with the log of ${primary}: ${plural(length, "{n} entry", "{n} entries")}.`,
          weight: "detail",
        },
  sealed: (
    n,
    { epoch, was, synced, length }: InEpoch & LogPosition & { readonly was: boolean },
  ) => ({
    eli5: was
      ? `${n} hears that a new time begins, and lays down the pen.`
      : `${n} promises: it copies nothing more from the old writer. It says how far its book goes.`,
    expert: `${n} promised epoch ${epoch} and reports its log: ${plural(length, "{n} entry", "{n} entries")}, last synced in epoch ${synced}.`,
    source: "Oki & Liskov 1988, view change",
  }),
  "took-over": (n, { epoch, length }: InEpoch & { readonly length: number }) => ({
    eli5: `${n} holds the pen now, with colour number ${epoch}. Everybody copies its book from the first line.`,
    expert: `${n} is primary of epoch ${epoch} with ${plural(length, "{n} entry", "{n} entries")} and sends its log to the backups.`,
    source: ALSBERG,
    weight: "turn",
  }),
  "refused-update": (n, { from, epoch, newer }: Outdated & { readonly from: NodeId }) => ({
    eli5: `${n} refuses the lines of ${from}: that colour is no longer in use.`,
    expert: `${n} refused an update of epoch ${epoch} by ${from}: it has promised epoch ${newer}.`,
    source: "Oki & Liskov 1988, viewstamps",
    weight: "turn",
  }),
  deposed: (n, { epoch, newer, by }: Outdated & { readonly by: NodeId }) => ({
    eli5: `${n} learns from ${by} that somebody else holds the pen, and lays its own down.`,
    expert: `${n}, primary of epoch ${epoch}, learned from ${by} of epoch ${newer} and stepped down.`,
    source: "Oki & Liskov 1988, viewstamps",
    weight: "turn",
  }),

  // The operator.
  suspects: (n, { primary, epoch }: OfPrimary) => ({
    eli5: `${n} has not heard ${primary} for too long and looks for another writer.`,
    expert: `${n} timed out on the primary ${primary} of epoch ${epoch} and begins a failover.`,
    source: "Budhiraja et al. 1993, failover",
    weight: "turn",
  }),
  alarm: (n, { primary, epoch }: OfPrimary) => ({
    eli5: `${n} has not heard ${primary} for too long. It rings the bell and waits for your word.`,
    expert: `${n} timed out on the primary ${primary} of epoch ${epoch}; failover is by hand, so it waits for a call.`,
    source: "PostgreSQL manual, failover",
    weight: "turn",
  }),
  called: (n, { client, primary }: { readonly client: NodeId; readonly primary: NodeId }) => ({
    eli5: `${client} calls ${n}: somebody else shall hold the pen.`,
    expert: `${client} asks ${n} for a failover from ${primary}.`,
    source: "PostgreSQL manual, failover",
    weight: "turn",
  }),
  "epoch-begun": (n, { epoch, servers }: InEpoch & { readonly servers: readonly NodeId[] }) => ({
    eli5: `${n} takes colour number ${epoch} and asks everybody: promise me, and say how far your book goes.`,
    expert: `${n} begins epoch ${epoch} and seals ${servers.join(", ")}: no more updates of older epochs.`,
    source: "Oki & Liskov 1988, view change",
  }),
  chose: (n, { primary, length, answered, longest }: Chose) => ({
    eli5: longest
      ? `Of those who answered ${primary} has the fullest book. ${n} gives it the pen.`
      : `${primary} was the quickest to answer. ${n} gives it the pen without comparing the books.`,
    expert: longest
      ? `${n} heard ${answered.join(", ")} and promotes ${primary}, whose log is the most complete: ${plural(length, "{n} entry", "{n} entries")}.`
      : `${n} heard ${answered.join(", ")} and promotes ${primary}, the first to answer, with ${plural(length, "{n} entry", "{n} entries")}.`,
    source: "Oki & Liskov 1988, view change",
    weight: "turn",
  }),
  "at-work": (n, { epoch, primary }: OfPrimary) => ({
    eli5: `${n} hears ${primary}: the pen is in good hands.`,
    expert: `${n} heard ${primary} as primary of epoch ${epoch}: the failover is done.`,
    weight: "detail",
  }),
} satisfies LogEvents;

// What each promise is called, and what is said when it is broken.

export const invariantInfo = {
  noAcknowledgedWriteLost: {
    id: "no-lost-write",
    title: "No acknowledged write is lost",
    eli5: "What somebody was told is done stays done, also when another server takes over.",
    source: "Alsberg & Day 1976; Gray & Reuter 1993 §12.6",
  },
  onePrimary: {
    id: "one-primary",
    title: "One primary in an epoch",
    eli5: "No two servers ever take the same number for their time in charge.",
    source: "Budhiraja et al. 1993, Pb1",
  },
};

export const verdicts = {
  writeLost: (
    client: string,
    key: string,
    value: unknown,
    present: { id: string; epoch: number },
  ) => ({
    eli5: `${client} was told that ${key} = ${formatValue(value)} is done, and ${present.id}, who is primary now, has never heard of it.`,
    expert: `${client}'s write ${key} = ${formatValue(value)} was acknowledged, and the log of ${present.id}, primary of epoch ${present.epoch}, lacks it.`,
  }),
  twoPrimaries: (other: string, id: string, epoch: number) => ({
    eli5: `${other} and ${id} are both in charge under the number ${epoch}.`,
    expert: `Epoch ${epoch} has two primaries: ${other} and ${id}.`,
  }),
};

/** What the inspector’s rows are for, by their names. */
export const help = {
  epoch: "The newest epoch that it has heard of. It takes no updates of an older one.",
  primary: "Who is primary of that epoch.",
  synced: "The last epoch whose primary’s log this is.",
  waiting: "Clients that are answered once enough backups have the write.",
  promised: "Who has promised this epoch, how long its log is, and whose log it was last.",
  callers: "Clients that have called for a failover and wait for it.",
};

export const operatorHelp = {
  ...help,
  epoch: "The epoch that it has begun last; none is begun twice.",
  primary: "Whom it has made that epoch’s primary.",
};
