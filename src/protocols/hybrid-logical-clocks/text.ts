/** The text that this protocol shows to learners. */
import type { LogEvents, Micros, NodeId } from "#sdk";
import { compare, formatHLC as print, formatTime, type HLC, type Leader } from "./clock.ts";

// What replicas and clients note: to a child (three kiosks with a notice board each, and clocks on the wall that do not agree), and to an expert with the source.

/** The receipt of a message: its own timestamp, and what gave it. */
export interface Receipt extends HLC {
  readonly from: NodeId;
  readonly pt: number;
  /** The replica’s clock before. */
  readonly own: HLC;
  /** The message’s timestamp. */
  readonly at: HLC | null;
  readonly leader: Leader;
}

interface Stamped {
  readonly value: string;
  readonly stamp: HLC;
  /** The replica that has stamped it. */
  readonly by: NodeId;
}

/** A version, held against the one that was there. */
export interface Compared extends Stamped {
  readonly client: NodeId;
  /** The writes that stay and go, by name. */
  readonly kept: string;
  readonly dropped: string | null;
  readonly other?: Stamped;
}

type Overruled = Compared & Required<Pick<Compared, "other">>;

interface Request {
  readonly f: string;
  readonly to: NodeId;
  readonly attempts: number;
}

const FIGURE = "Kulkarni et al. 2014, Figure 5";
const LWW = "Johnson & Thomas 1975; Shapiro et al. 2011, specification 8";

export const logEvents = {
  received: (node, receipt: Receipt) => {
    const { from, own, at, pt } = receipt;
    const [now, clock] = [print(receipt), formatTime(pt)];
    const description = at === null ? "an unstamped message of" : `${print(at)} from`;
    return {
      label: now,
      eli5: toChild(node, receipt),
      expert: `${node} receives ${description} ${from} at pt = ${clock}, with its own clock at ${print(own)}: (l, c) = ${now}.`,
      source: FIGURE,
      weight: "detail",
    };
  },
  "read-the-clock": (node, { from, pt }: Receipt) => ({
    label: formatTime(pt),
    eli5: `A note from ${from} comes to ${node}. The clock on the wall shows ${formatTime(pt)}.`,
    expert: `${node} receives a message of ${from} at pt = ${formatTime(pt)}; what it bears moves no clock.`,
    weight: "detail",
  }),
  written: (node, { value, client, stamp }: Compared) => ({
    label: `writes ${value}`,
    eli5: `${node} writes “${value}” of ${client} on the board, with the time ${print(stamp)}, and tells the others.`,
    expert: `${node} stamps the write ${value} of ${client} with ${print(stamp)}, acknowledges it and replicates it.`,
    source: LWW,
  }),
  overruled: (node, { value, client, stamp, other }: Overruled) => ({
    label: `drops ${value}`,
    eli5: `${node} writes the time ${print(stamp)} on “${value}”. But “${other.value}” is on the board already, with the time ${print(other.stamp)}. That is later, so it stays. ${client} is told “done” all the same.`,
    expert: `${node} stamps the write ${value} of ${client} with ${print(stamp)}, below ${print(other.stamp)} of ${other.value} in its own register: acknowledged, and without effect.`,
    source: LWW,
    weight: "turn",
  }),
  took: (node, { value, stamp, by, other }: Compared) => ({
    label: `takes ${value}`,
    ...(other === undefined
      ? {
          eli5: `${node} hears of “${value}” and writes it on its empty board.`,
          expert: `${node} merges ${value}, ${print(stamp)}, into its empty register.`,
        }
      : compare(stamp, other.stamp) === 0
        ? {
            eli5: `${node} hears of “${value}”. It bears the very time of “${other.value}”, ${print(other.stamp)}; ${by} has the later name than ${other.by}, so it takes its place.`,
            expert: `${node} merges ${value}: stamped ${print(stamp)} as is ${other.value}, and ${by} > ${other.by}.`,
          }
        : {
            eli5: `${node} hears of “${value}”, ${print(stamp)}. That is later than “${other.value}”, ${print(other.stamp)}, and takes its place.`,
            expert: `${node} merges ${value}: ${print(stamp)} is later than ${print(other.stamp)} of ${other.value}.`,
          }),
    source: LWW,
  }),
  kept: (node, { value, stamp, by, other }: Overruled) => ({
    label: `keeps ${other.value}`,
    ...(compare(stamp, other.stamp) === 0
      ? {
          eli5: `${node} hears of “${value}”. It bears the very time of “${other.value}”, ${print(other.stamp)}; ${other.by} has the later name than ${by}, so what is there stays.`,
          expert: `${node} keeps ${other.value}: stamped ${print(other.stamp)} as is ${value}, and ${other.by} > ${by}.`,
        }
      : {
          eli5: `${node} hears of “${value}”, ${print(stamp)}. On its board is “${other.value}”, ${print(other.stamp)}. That is later, so it stays.`,
          expert: `${node} keeps ${other.value}, ${print(other.stamp)}: what comes, ${value}, is stamped ${print(stamp)}.`,
        }),
    source: LWW,
  }),
  "sent-again": (node, { to }: { readonly to: readonly NodeId[] }) => ({
    label: "sends again",
    eli5: `${node} has not heard from ${to.join(", ")} and sends its note once more.`,
    expert: `${node} has no acknowledgement of ${to.join(", ")} and sends its version again: a new event, the old timestamp of the write.`,
    source: "Demers et al. 1987, direct mail with retries",
    weight: "detail",
  }),
  adopted: (node, clock: HLC) => ({
    label: print(clock),
    eli5: `From now on ${node} minds the times on the notes. It begins at ${print(clock)}, the latest that it has on its board.`,
    expert: `${node} begins to count by hybrid time at ${print(clock)}: past its own last event and all timestamps in its registers.`,
    source: FIGURE,
  }),
  woke: (node, clock: HLC) => ({
    label: "wakes up",
    eli5: `${node} opens again. On its pad the last time is ${print(clock)}.`,
    expert: `${node} restarts from disk with (l, c) = ${print(clock)}.`,
    source: "Kulkarni et al. 2014 consider no crash; (l, c) is on disk before it is told",
  }),
  "asks-again": (node, { to, attempts }: Request) => ({
    label: "asks again",
    eli5: `${node} has no answer from ${to} and asks once more.`,
    expert: `${node} repeats its request to ${to}: attempt ${attempts}.`,
    source: "Birrell & Nelson 1984",
    weight: "detail",
  }),
  "gave-up": (node, { f, to }: Request) => ({
    label: "gives up",
    eli5:
      f === "write"
        ? `${node} waits no longer. Whether ${to} has written it down, it does not know.`
        : `${node} waits no longer for ${to}.`,
    expert:
      f === "write"
        ? `${node} gives up on ${to}: the write may still have its effect.`
        : `${node} gives up on ${to}: a read without an answer had no effect.`,
    source: "Birrell & Nelson 1984",
  }),
} satisfies LogEvents;

function toChild(node: NodeId, { from, at, pt, leader, l, c }: Receipt): string {
  const [clock, now] = [formatTime(pt), print({ l, c })];
  switch (leader) {
    case "physical":
      return `A note from ${from}. The clock on the wall of ${node} shows ${clock}, later than anything heard of: that is the time.`;
    case "message":
      return `The note from ${from} says ${print(at!)}, but the clock on the wall of ${node} only ${clock}. So ${node} goes on from the note: ${now}.`;
    case "own":
      return `A note from ${from}. On the pad of ${node} is a later time than on the wall, which shows ${clock}. It counts on: ${now}.`;
    case "both":
      return `The note from ${from} and the pad of ${node} agree on the time, and both are later than the wall, which shows ${clock}. It counts on: ${now}.`;
  }
}

// What each promise is called, and what is said when it is broken.

export const invariantInfo = {
  noLostUpdate: {
    id: "no-lost-update",
    title: "No acknowledged write is lost to an earlier one",
    eli5: "Who knows what is on the board and writes something new is not undone by the old.",
    source: "Lamport 1978, happened-before; Kulkarni et al. 2014, Theorem 1",
  },
  clockCondition: {
    id: "clock-condition",
    title: "Clock condition",
    eli5: "What happens because of something else gets a later timestamp.",
    source: "Kulkarni et al. 2014, Theorem 1",
  },
  boundedL: {
    id: "bounded-l",
    title: "Timestamps are as right as clocks",
    eli5: "A timestamp is never behind the own clock, and never further from the true time than some clock has been.",
    source: "Kulkarni et al. 2014, Theorems 2 and 3",
  },
  boundedC: {
    id: "bounded-c",
    title: "c is bounded",
    eli5: "The small counter counts what has happened within one time, and begins anew with the next.",
    source: "Kulkarni et al. 2014, Theorem 4, Corollary 2",
  },
};

export const verdicts = {
  lostUpdate: (by: string, other: string, node: string, op: string, otherOp: string) => ({
    eli5:
      by === other
        ? `${by} had something written, and later something new. “Done”, it was told both times. And yet the old stands at ${node}, and the new is gone.`
        : `${by} knew what ${other} had written, and wrote something new. “Done”, it was told. And yet the old stands at ${node}, and the new is gone.`,
    expert: `Operation ${op} of ${by}, an acknowledged write, was dropped by ${node} for operation ${otherOp} of ${other}, which had happened before it.`,
  }),
  stampedBeforeCause: (node: string, then: string, first: string) => ({
    eli5: `${node} wrote down ${then} for something that came after ${first}: the later thing has the earlier time.`,
    expert: `An event stamped ${first} happened before one at ${node} that is stamped ${then}.`,
  }),
  timeFromNowhere: (node: string, l: Micros, pt: Micros, time: Micros, wrong: number) => ({
    eli5: `${node} wrote down ${formatTime(l)}, a time that its own clock does not show and nobody has told it.`,
    expert: `l = ${formatTime(l)} at ${node}, with pt = ${formatTime(pt)}, at ${formatTime(time)} of true time: no clock has been wrong by more than ${wrong} ms, and no message has brought this l.`,
  }),
  counterFromNowhere: (node: string, c: number, l: Micros) => ({
    eli5: `${node} has counted to ${c} within ${formatTime(l)}, and nobody had counted to ${c - 1} before.`,
    expert: `c = ${c} at ${node} for l = ${formatTime(l)} without an event (l, ${c - 1}) immediately before it.`,
  }),
};

// What the meters point out on the stage.

export const annotations = {
  lost: (client: string) => ({
    word: "lost",
    eli5: `What ${client} wrote is gone, although it had been told “done”.`,
    expert: `The acknowledged write of ${client} has lost to one that happened before it.`,
  }),
  dropped: (client: string, blame: string) => ({
    word: "dropped",
    eli5: `What ${client} wrote is gone, for something that was written before it. ${blame}`,
    expert: `The acknowledged write of ${client} has lost to an older one, of which ${client} did not know: they are concurrent, so nothing was guaranteed. ${blame}`,
  }),
};

/** What the inspector’s rows are for, by their names. */
export const help = {
  pt: "What its own clock showed at its last event.",
  l: "The furthest physical time that it has heard of, its own clock’s included.",
  c: "How many events have followed each other within this l.",
  "l − pt": "How far hybrid time was ahead of its own clock at that event.",
  unconfirmed: "Who has not confirmed its own write of which key.",
  operations: "How many it has asked; the number is kept, so that none is used twice.",
  "has met": "The latest timestamp that it has met. It says it with every request.",
  asks: "The replica that it asks, or has asked last.",
};

/** For rows that their name does not identify. */
export const rowHelp = {
  key: "The version with the latest timestamp that has come here, and who stamped it.",
};
