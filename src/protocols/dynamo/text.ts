/** The text that this protocol shows to learners. */
import {
  formatSeconds,
  formatValue,
  formatValue as print,
  plural,
  type LogEvents,
  type Micros,
  type NodeId,
  type Tag,
} from "#sdk";

// What nodes note: to a child (friends with notebooks, slips of paper, a pocket), and to an expert with the paper's section.

interface KeyValue {
  readonly key: string;
  readonly value: unknown;
}

/** An operation that has come to its end. `from`: who has answered; `need`: how many have to; `tag`: of what was read or written. */
export interface Done extends KeyValue {
  readonly client: NodeId;
  readonly from: readonly NodeId[];
  readonly need: number;
  readonly tag: Tag | null;
  readonly took: Micros;
}

interface Silence {
  readonly key: string;
  readonly f: "read" | "write";
  readonly silent: readonly NodeId[];
}

/** What takes the place of an older copy. */
interface News extends KeyValue {
  readonly from: NodeId;
  readonly before: unknown;
}

const PUT = "DeCandia 2007 §4.5";
const SLOPPY = "DeCandia 2007 §4.6";

const names = (nodes: readonly NodeId[]): string => nodes.join(", ");

export const logEvents = {
  "read-done": (
    n,
    { stale, from, key, value, client, need }: Done & { readonly stale: readonly NodeId[] },
  ) => {
    if (stale.length === 0)
      return {
        eli5: `${n} has looked with ${names(from)} and tells ${client}: ${key} is ${print(value)}.`,
        expert: `${n} returns ${key} = ${print(value)} to ${client}: R = ${need} have answered (${names(from)}), and none of them an older version.`,
        source: PUT,
        weight: "detail",
      };
    return {
      eli5: `The notebooks differ! ${names(stale)} had something older. ${n} believes the newest page and tells ${client}: ${key} is ${print(value)}.`,
      expert: `${n} returns ${key} = ${print(value)} to ${client}, the newest of what R = ${need} (${names(from)}) answered; ${names(stale)} answered an older version.`,
      source: PUT,
    };
  },
  "write-done": (n, { key, value, from, client, need }: Done) => ({
    eli5: `“${key} is ${print(value)}” stands in ${from.length} notebooks (${names(from)}). ${n} tells ${client} that it is kept.`,
    expert: `${n} acknowledges ${key} = ${print(value)} to ${client}: W = ${need} have it on disk (${names(from)}). The others of N are still to answer.`,
    source: PUT,
    weight: "detail",
  }),
  "read-failed": (n, { key, client, from, need }: Done) => ({
    eli5: `Too few friends answer about ${key}. ${n} cannot tell ${client} anything.`,
    expert: `${n} refuses ${client}'s read of ${key}: ${from.length} of R = ${need} have answered in time.`,
    source: PUT,
    weight: "turn",
  }),
  "write-failed": (n, { key, value, client, from, need }: Done) => ({
    eli5: `Too few friends have written down “${key} is ${print(value)}”. ${n} tells ${client} that it does not know what will become of it.`,
    expert: `${n} refuses ${client}'s write ${key} = ${print(value)}: ${from.length} of W = ${need} have acknowledged it. It is not undone: its outcome is unknown.`,
    source: PUT,
    weight: "turn",
  }),
  "asked-again": (n, { key, f, silent }: Silence) => ({
    eli5: `${n} has heard nothing from ${names(silent)} and calls again.`,
    expert:
      f === "write"
        ? `${n} sends the write of ${key} again to ${names(silent)}; for each of them it keeps a hint. The quorum is strict, or nobody else is left: nobody stands in.`
        : `${n} sends the read of ${key} again to ${names(silent)}. The quorum is strict, or nobody else is left: nobody stands in.`,
    source: SLOPPY,
  }),
  "stand-ins-asked": (
    n,
    { key, f, silent, standIns }: Silence & { readonly standIns: readonly NodeId[] },
  ) => ({
    eli5:
      f === "write"
        ? `Nobody opens at ${names(silent)}. ${n} gives the slip to ${names(standIns)} next door, to keep it.`
        : `Nobody opens at ${names(silent)}. ${n} asks ${names(standIns)} next door.`,
    expert: `Sloppy quorum: in place of ${names(silent)}, silent for too long, ${n} asks the next on the preference list of ${key}: ${names(standIns)}.`,
    source: SLOPPY,
    weight: "turn",
  }),
  "hint-taken": (n, { key, value, hint }: KeyValue & { readonly hint: NodeId }) => ({
    eli5: `${n} puts the slip “${key} is ${print(value)}” into its pocket. It is for ${hint}.`,
    expert: `${n} keeps ${key} = ${print(value)} with a hint that it belongs to ${hint}, apart from its own copies, and acknowledges it.`,
    source: SLOPPY,
  }),
  "came-home": (n, { from, key, value, before }: News) => ({
    eli5: `${from} brings ${n} what it had kept: ${key} is ${print(value)}, not ${print(before)}.`,
    expert: `Hinted handoff: ${n} gets ${key} = ${print(value)} from ${from}, in place of ${print(before)}.`,
    source: SLOPPY,
    weight: "turn",
  }),
  "handed-off": (n, { to, key }: KeyValue & { readonly to: NodeId }) => ({
    eli5: `${to} has got its slip about ${key}. ${n} empties that pocket.`,
    expert: `${to} has acknowledged ${key}: ${n} deletes the hint.`,
    source: SLOPPY,
    weight: "detail",
  }),
  repaired: (n, { from, key, value, before }: News) =>
    from === n
      ? {
          eli5: `${n} finds its own page about ${key} old, and writes the new one: ${print(value)}, not ${print(before)}.`,
          expert: `Read repair: ${n} coordinates a read and finds its own copy of ${key} old; ${print(value)} takes the place of ${print(before)}.`,
          source: "DeCandia 2007 §5",
        }
      : {
          eli5: `${n} had an old page about ${key}. ${from} has noticed and sends the new one: ${print(value)}, not ${print(before)}.`,
          expert: `Read repair: a read at ${from} has found ${n}'s copy of ${key} old; ${print(value)} takes the place of ${print(before)}.`,
          source: "DeCandia 2007 §5",
        },
  woke: (n, { copies, hints }: { readonly copies: number; readonly hints: number }) => ({
    eli5: `${n} wakes up. What stood in its notebook and what was in its pockets is still there; what it was just asked is forgotten.`,
    expert: `${n} restarts from disk with ${plural(copies, "{n} copy", "{n} copies")} and hints for ${hints} nodes. What it was coordinating is lost; its clients wait in vain.`,
    source: SLOPPY,
  }),
} satisfies LogEvents;

// What each promise is called, and what is said when it is broken.

export const invariantInfo = {
  quorumIntersection: {
    id: "overlap",
    title: "Quorum intersection",
    eli5: "If R and W together are more than N, a read meets somebody who has been told of each answered write.",
    source: "Gifford 1979; DeCandia 2007 §4.5",
  },
  lastWriteStays: {
    id: "last-write",
    title: "The last write stays",
    eli5: "If R and W together are more than N and clocks agree, a read gets the last answered write, or a newer one.",
    source: "Lamport 1986, regular register; DeCandia 2007 §6, last write wins",
  },
  readRepaired: {
    id: "read-repaired",
    title: "Read repair",
    eli5: "A node that showed an old copy is given the new one at once.",
    source: "DeCandia 2007 §5",
  },
};

export const verdicts = {
  missedWrite: (
    node: string,
    key: string,
    returned: string,
    missed: { client: string; at: Micros; w: number },
    lost: string,
    reason: { eli5: string; expert: string },
    r: number,
    n: number,
  ) => ({
    eli5: `${node} read ${key} = ${returned}, although ${missed.client} had been told at ${formatSeconds(missed.at)} that ${lost} is kept${reason.eli5}`,
    expert: `${node}'s read of ${key} by R = ${r} returned ${returned} and missed ${lost}, which W = ${missed.w} of N = ${n} had acknowledged by ${formatSeconds(missed.at)}${reason.expert}`,
  }),
  becauseDisjoint: {
    eli5: ", and those asked and those told should have had somebody in common.",
    expert: ": R + W > N, and yet the quorums have no node in common.",
  },
  becauseLater: {
    eli5: ", and that is the later write of the two.",
    expert: ". It is the later write of the two.",
  },
  notRepaired: (
    late: { node: string; key: string; client: string; value: unknown },
    span: string,
  ) => ({
    eli5: `${late.node} still has an old ${late.key}, ${span} after ${late.client} had been told the new one, ${formatValue(late.value)}, and nobody has put it right.`,
    expert: `${late.node} had answered ${late.client}'s read of ${late.key} with a version older than the ${formatValue(late.value)} that the read returned, and still holds it ${span} later, with no fault since: the read repaired nothing.`,
  }),
};

/** What the inspector’s rows are for, by their names. */
export const help = {
  "N, R, W":
    "How many nodes a key belongs to, how many answers a read takes, how many acknowledgements a write.",
  coordinates: "The operation of a client that it is about. A crash forgets it.",
};

/** For rows that their name does not identify. */
export const rowHelp = {
  key: "The newest version of this key that has come here, and when it was written by its coordinator’s clock.",
  hints: "What that node has not acknowledged. It is kept until it has.",
};
