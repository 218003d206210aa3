/** The text that this protocol shows to learners. */
import { plural, type LogEvents, type NodeId } from "#sdk";
import type { Update } from "./messages.ts";

// Each note of a process as a sentence: to a child (lighthouse keepers who thread the same string of beads and write letters; on a slate each keeps a number), and to an expert with the source.

/** `update` is its name: `3q`. */
type Named = Update & { readonly update: string };

/** `stamp`: the message's clock; `own`: the process's before the receipt, `clock`: after it. */
interface Receipt {
  readonly from: NodeId;
  readonly stamp: number;
  readonly own: number;
  readonly clock: number;
}

/** `unheard`: who was not waited for. */
interface Applied extends Named {
  readonly place: number;
  readonly unheard: readonly NodeId[];
}

interface SentAgain {
  readonly to: readonly NodeId[];
  readonly updates: readonly string[];
  readonly clock: number;
}

const list = (names: readonly string[]): string => names.join(", ");

export const logEvents = {
  made: (node, { update, ts }: Named & { readonly clock: number }) => ({
    label: `makes ${update}`,
    mark: String(ts),
    eli5: `${node} counts on to ${ts}, makes the bead ${update} and writes to the others.`,
    expert: `${node} makes ${update} at C = ${ts}, queues it and multicasts it.`,
    source: "Lamport 1978, IR1 and algorithm rule 1",
  }),
  local: (node, { clock }: { readonly clock: number }) => ({
    label: `C = ${clock}`,
    mark: String(clock),
    eli5: `${node} does something by itself and counts on to ${clock}.`,
    expert: `${node} has a local event: C = ${clock}.`,
    source: "Lamport 1978, IR1",
  }),
  merged: (node, { from, stamp, own, clock }: Receipt) => ({
    label: `C = ${clock}`,
    mark: String(clock),
    eli5: `The letter from ${from} says ${stamp}, the slate of ${node} only ${own}. It jumps to ${clock}.`,
    expert: `${node} receives stamp ${stamp} from ${from} at its own ${own}: C = max(${own}, ${stamp}) + 1 = ${clock}.`,
    source: "Lamport 1978, IR2",
    weight: "detail",
  }),
  ticked: (node, { from, stamp, own, clock }: Receipt) => ({
    label: `C = ${clock}`,
    mark: String(clock),
    eli5: `A letter from ${from} with the number ${stamp}. ${node} counts on by one, to ${clock}.`,
    expert: `${node} receives stamp ${stamp} from ${from} at its own ${own}: C = ${own} + 1 = ${clock}.`,
    source: "Lamport 1978, IR1",
    weight: "detail",
  }),
  applied: (node, { update, place, unheard }: Applied) => ({
    label: `applies ${update}`,
    ...(unheard.length === 0
      ? {
          eli5: `${node} has heard from everybody, and nothing can come before ${update} any more. It goes on the string as bead number ${place}.`,
          expert: `${node} applies ${update} at place ${place}: first in its queue, with something later heard from every process.`,
        }
      : {
          eli5: `${node} does not wait for ${list(unheard)} and threads ${update} at once, as bead number ${place}.`,
          expert: `${node} applies ${update} at place ${place} without having heard anything later from ${list(unheard)}.`,
        }),
    source: "Lamport 1978, algorithm rule 5",
  }),
  "sent-again": (node, { to, updates, clock }: SentAgain) => ({
    label: "sends again",
    eli5: `${node} has waited long enough for ${list(to)} and writes once more about ${list(updates)}.`,
    expert: `${node} has no answer from ${list(to)} and sends ${list(updates)} again, at C = ${clock}: a new event, an old timestamp.`,
    source: "Lamport 1978 assumes that every message arrives in the end",
  }),
  woke: (node, { clock, applied }: { readonly clock: number; readonly applied: number }) => ({
    label: "wakes up",
    eli5: `${node} wakes up. The slate says ${clock}, and on the string there ${plural(applied, "is {n} bead", "are {n} beads")}.`,
    expert: `${node} restarts from disk with C = ${clock} and ${plural(applied, "{n} update", "{n} updates")} applied.`,
    source: "Lamport 1978 considers no failures",
  }),
} satisfies LogEvents;

// What each promise is called, and what is said when it is broken.

export const invariantInfo = {
  clockCondition: {
    id: "clock-condition",
    title: "Clock Condition",
    eli5: "What happens because of something else gets a higher number.",
    source: "Lamport 1978, conditions C1 and C2",
  },
  sameOrder: {
    id: "total-order",
    title: "Total order",
    eli5: "All strings bear the same beads in the same order.",
    source: "Lamport 1978, ordering the events totally; Hadzilacos & Toueg 1993, Total Order",
  },
  causesFirst: {
    id: "causes-first",
    title: "The order extends happened-before",
    eli5: "Who has seen a bead and then makes one of its own, finds its own behind it on the string.",
    source: "Lamport 1978: if a → b then a ⇒ b",
  },
};

export const verdicts = {
  clockWentBack: (node: string, before: number, clock: number) => ({
    eli5: `The slate of ${node} went from ${before} to ${clock}. What happened later has the lower number.`,
    expert: `C1 is broken: two events of ${node}, the earlier stamped ${before}, the later ${clock}.`,
  }),
  receivedBeforeSent: (sent: { by: string; clock: number }, node: string, clock: number) => ({
    eli5: `${sent.by} wrote ${sent.clock} on the letter, and ${node} has written down ${clock} for its arrival: it came before it was sent!`,
    expert: `C2 is broken: ${sent.by} sent at C = ${sent.clock}, and ${node} received at C = ${clock}. The effect is stamped before its cause.`,
  }),
  differentOrder: (
    position: number,
    one: string,
    first: string,
    other: string,
    second: string,
  ) => ({
    eli5: `Bead number ${position} is ${one} on the string of ${first} and ${other} on the string of ${second}.`,
    expert: `${first} applied ${one} at place ${position}, ${second} applied ${other} there.`,
  }),
  effectBeforeCause: (origin: string, count: number, cause: string, name: string, by: string) => ({
    eli5: `News of ${cause}’s bead number ${count} could have reached ${origin} before it made ${name}, but ${by} threads ${name} first.`,
    expert: `Update ${count} of ${cause} happened before ${origin} made ${name}, but ${by} applies ${name} first.`,
  }),
};

/** What the inspector’s rows are for, by their names. */
export const help = {
  C: "The logical clock: one more for each event, and past the stamp of each message that comes.",
  applied: "How long its copy of the list is.",
  queue: "Updates that are known and not yet applied, by timestamp and process.",
  heard: "The latest clock heard of each other process: nothing earlier will come from it.",
  got: "How many updates of each process have come.",
  unconfirmed: "Its own updates that not everybody has confirmed.",
};
