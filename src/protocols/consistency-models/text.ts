/** The text that this protocol shows to learners. */
import {
  formatValue,
  plural,
  type LogEvents,
  type NodeId,
  type Parameter,
  type Rule,
  type VersionVector,
} from "#sdk";
import { ANTI_ENTROPY, CAUSAL_DELIVERY, ORDERED_READS, STORE, TOTAL_ORDER } from "./store.ts";

// Each note as a sentence: to a child (friends who keep sticker albums, and slips of paper), and to an expert with the paper's section.

const BROADCAST = "Attiya & Welch 1994";
const CAUSAL_MEMORY = "Ahamad et al. 1995";
const EPIDEMIC = "Demers et al. 1987";
const LAST_WINS = "Johnson & Thomas 1975";

/** An operation with its number. */
interface Numbered {
  readonly index: number;
  readonly what: string;
}

/** `missing`: numbers that should have come before. */
interface Early extends Numbered {
  readonly missing: readonly number[];
}

interface Write {
  readonly key: string;
  readonly value: unknown;
}

/** `missing`: writes that its origin had seen before. */
interface WithoutCauses extends Write {
  readonly origin: NodeId;
  readonly missing: readonly string[];
}

/** A write that takes the place of `before`. */
interface Taken extends Write {
  readonly from: NodeId;
  readonly before: unknown;
}

/** `x = 1` */
function format({ key, value }: Write): string {
  return `${key} = ${formatValue(value)}`;
}

function formatAll(writes: readonly Write[]): string {
  return writes.map(format).join(", ");
}

export function formatVector(vector: VersionVector): string {
  const entries = Object.entries(vector);
  return entries.map(([writer, count]) => `${writer}: ${count}`).join(", ") || "nothing";
}

export const logEvents = {
  ordered: (n, { index, what }: Numbered) => ({
    eli5: `${n} writes number ${index} on “${what}” and sends it to everybody.`,
    expert: `The sequencer ${n} gives “${what}” the number ${index}, delivers it and sends it to all.`,
    source: BROADCAST,
    weight: "detail",
  }),
  delivered: (n, { what, upTo }: { readonly what: readonly string[]; readonly upTo: number }) => ({
    eli5: `It is the turn of ${what.join(", ")} at ${n}.`,
    expert: `${n} delivers in the order of numbers: ${what.join(", ")}. All up to ${upTo} are delivered here.`,
    source: BROADCAST,
    weight: "detail",
  }),
  waits: (n, { index, what, missing }: Early) => ({
    eli5: `${n} gets number ${index}, but ${missing.join(", ")} has not come yet. It waits.`,
    expert: `${n} holds number ${index} (“${what}”) back until ${missing.join(", ")} has been delivered.`,
    source: BROADCAST,
  }),
  "out-of-turn": (n, { index, what, missing }: Early) => ({
    eli5: `${n} does number ${index} at once, although ${missing.join(", ")} has not come yet.`,
    expert: `Without the total order ${n} lets number ${index} (“${what}”) take effect before ${missing.join(", ")}.`,
    source: BROADCAST,
    weight: "turn",
  }),
  "entries-again": (
    n,
    { to, from }: { readonly to: readonly NodeId[]; readonly from: number },
  ) => ({
    eli5: `${n} has not heard from ${to.join(", ")} and sends them again what they lack, from number ${from} on.`,
    expert: `${n} sends again, from number ${from} on, what ${to.join(", ")} has not acknowledged, all in one message.`,
    source: BROADCAST,
    weight: "detail",
  }),
  "woke-in-order": (n, { delivered }: { readonly delivered: number }) => ({
    eli5: `${n} wakes up. What it had stuck in is still there, up to number ${delivered}.`,
    expert: `${n} restarts from disk, having delivered everything up to ${delivered}. What was waiting for its turn comes again.`,
    source: BROADCAST,
  }),
  written: (n, { saw, ...write }: Write & { readonly saw: VersionVector }) => ({
    eli5: `${n} sticks in ${format(write)}, says “done” at once, and tells the others afterwards.`,
    expert: `${n} writes ${format(write)} to its own copy and answers. To the others it goes with its causes: ${formatVector(saw)}.`,
    source: CAUSAL_MEMORY,
    weight: "detail",
  }),
  "took-effect": (n, { what }: { readonly what: readonly Write[] }) => ({
    eli5: `${n} sticks in ${formatAll(what)}. Everything that came before it was there already.`,
    expert: `At ${n} takes effect, all causes being here: ${formatAll(what)}.`,
    source: CAUSAL_MEMORY,
    weight: "detail",
  }),
  "lacks-causes": (n, { origin, missing, ...write }: WithoutCauses) => ({
    eli5: `${n} gets ${format(write)}, but something that ${origin} had seen before is still missing here. It waits.`,
    expert: `${n} holds ${format(write)} of ${origin} back: its causes ${missing.join(", ")} have not taken effect here.`,
    source: CAUSAL_MEMORY,
  }),
  "too-early": (n, { origin, missing, ...write }: WithoutCauses) => ({
    eli5: `${n} sticks in ${format(write)} at once, although what ${origin} had seen before is missing here.`,
    expert: `Without causal delivery ${n} lets ${format(write)} of ${origin} take effect before its causes ${missing.join(", ")}.`,
    source: CAUSAL_MEMORY,
    weight: "turn",
  }),
  "writes-again": (n, { to, writes }: Readonly<Record<"to" | "writes", readonly string[]>>) => ({
    eli5: `${n} has not heard from ${to.join(", ")} and sends its slips again.`,
    expert: `${n} sends ${writes.join(", ")} again to ${to.join(", ")}, of whom they have not been acknowledged.`,
    source: CAUSAL_MEMORY,
    weight: "detail",
  }),
  "written-here": (n, { counter, ...write }: Write & { readonly counter: number }) => ({
    eli5: `${n} sticks in ${format(write)}, says “done” at once, and sends each of the others one slip.`,
    expert: `${n} writes ${format(write)} to its own copy with the stamp ${counter}, answers, and sends it to everybody once.`,
    source: LAST_WINS,
    weight: "detail",
  }),
  taken: (n, { from, before, ...write }: Taken) => ({
    eli5: `A slip of ${from} comes to ${n}: ${write.key} is ${formatValue(write.value)} now.`,
    expert: `${n} takes ${format(write)} of ${from} in place of ${formatValue(before)}.`,
    source: LAST_WINS,
    weight: "detail",
  }),
  "went-back": (n, { from, before, ...write }: Taken) => ({
    eli5: `An older slip of ${from} comes late to ${n}, and ${n} believes it: ${write.key} is ${formatValue(write.value)} again, not ${formatValue(before)}.`,
    expert: `${n} lets ${format(write)} of ${from}, an older stamp, take the place of ${formatValue(before)}: the weak store keeps what came last.`,
    source: LAST_WINS,
    weight: "turn",
  }),
  older: (
    n,
    { from, stays, ...write }: Write & { readonly from: NodeId; readonly stays: unknown },
  ) => ({
    eli5: `The slip “${write.key} is ${formatValue(write.value)}” brings ${n} nothing new. ${formatValue(stays)} stays.`,
    expert: `${n} drops ${format(write)} of ${from}: its own ${formatValue(stays)} bears a stamp no older.`,
    source: LAST_WINS,
    weight: "detail",
  }),
  "made-up": (n, { from, what }: { readonly from: NodeId; readonly what: readonly Write[] }) => ({
    eli5: `${n} puts its album beside that of ${from}, and finds what it had missed: ${formatAll(what)}.`,
    expert: `Anti-entropy: ${n} takes from ${from} what bears a newer stamp: ${formatAll(what)}.`,
    source: EPIDEMIC,
  }),
  woke: (n) => ({
    eli5: `${n} wakes up. What it had stuck in is still there.`,
    expert: `${n} restarts from disk with its copies and with what it had answered. What was under way to it is lost.`,
    source: CAUSAL_MEMORY,
  }),
} satisfies LogEvents;

// What each promise is called, and what is said when it is broken.

export const invariantInfo = {
  sequential: {
    title: "Sequential consistency",
    eli5: "Everybody sees the same story, though perhaps late.",
    source: "Lamport 1979",
  },
  causal: {
    title: "Causal consistency",
    eli5: "Nobody sees an effect without its cause.",
    source: "Ahamad et al. 1995; Bouajjani et al. 2017",
  },
};

export const verdicts = {
  notCausal: (description: string, count: number) => ({
    eli5: `Somebody saw what came of something, and then not the thing itself: ${description}.`,
    expert: `A read returns what its causal past has overwritten. ${plural(count, "{n} operation proves", "{n} operations prove")} it, each client’s in its order: ${description}.`,
  }),
  notSequential: (description: string, count: number) => ({
    eli5: `No single story fits what everybody saw: ${description}.`,
    expert: `No order of all operations that keeps each client’s own explains the answers. ${plural(count, "{n} operation proves", "{n} operations prove")} it: ${description}.`,
  }),
};

/** What the inspector’s rows are for, by their names. */
export const help = {
  delivered: "All operations up to this number have taken effect here.",
  log: "What not everybody is known to have delivered.",
  seen: "How many writes of each replica have taken effect here. Each new write bears this as its causes.",
  outbox: "Own writes that not everybody has acknowledged.",
};

/** For rows that their name does not identify. */
export const rowHelp = {
  key: "The copy at hand, and the stamp of the write: its number, and where it was made.",
};

// What each rule is for, and what history knows it by.

export const rules: readonly Rule[] = [
  {
    id: TOTAL_ORDER,
    label: "total order",
    eli5: "Strong and sequential: everybody sticks the slips in by their numbers. Without it they stick them in as they come, and the albums tell different stories.",
    expert:
      "Replicas deliver what the sequencer has ordered by its numbers, without gaps. Off: each operation takes effect when it arrives, and replicas may apply two writes in opposite orders.",
    source: "Attiya & Welch 1994 (atomic broadcast)",
    realWorld:
      "ZooKeeper (Hunt et al. 2010) orders all writes by one leader, whose channels keep the order of sending (Zab). Kafka orders within a partition alone, and not between partitions (its documentation).",
  },
  {
    id: ORDERED_READS,
    label: "ordered reads",
    eli5: "Strong: who asks waits for a number, too. Without it one is told at once what the album at hand says, which may be old.",
    expert:
      "A read is ordered like a write and answered when its own replica delivers it. Off: it is answered from the local copy, and the store is sequentially consistent at best.",
    source: "Attiya & Welch 1994",
    realWorld:
      "ZooKeeper answers reads from the server at hand, which may be behind, and offers sync to clients that mind (Hunt et al. 2010). etcd’s reads are linearizable by default, and its serializable ones, from the member at hand, may be stale (its API guarantees).",
  },
  {
    id: CAUSAL_DELIVERY,
    label: "causal delivery",
    eli5: "Causal: an answer is not shown before the question that it answers. Without it, it may be.",
    expert:
      "A write takes effect after all that its origin had seen, by version vector. Off: it takes effect when it arrives, and a reader may see an effect and then miss its cause.",
    source: "Ahamad et al. 1995; Birman, Schiper & Stephenson 1991",
    realWorld:
      "COPS (Lloyd et al. 2011) keeps it between datacentres with explicit dependencies. MongoDB’s causally consistent sessions (since 3.6) keep it for clients that pass the session’s times on.",
  },
  {
    id: ANTI_ENTROPY,
    label: "anti-entropy",
    eli5: "Eventual: every now and then two friends put their albums side by side. Without it, who has missed a slip never learns of it.",
    expert:
      "At random intervals a replica sends all that it holds to another one, which merges it by stamps and sends back what is newer. Off: an update that was lost is lost, and copies stay different.",
    source: "Demers et al. 1987, §1.3; Terry et al. 1995",
    realWorld:
      "Dynamo (2007, §4.7) compares replicas by Merkle trees; Cassandra leaves it to its operator to run repair regularly (its documentation). Bayou (Terry et al. 1995) has nothing else.",
  },
];

// What a learner may set, and what that does.

export const storeParameter: Parameter = {
  id: STORE,
  label: "Consistency model",
  help: "Which store the replicas keep, from the strongest to the weakest; turning it opens an empty one, for the same clients.",
  atStart: true,
  values: [
    {
      value: "strong",
      label: "Strong",
      help: "Linearizable: every read and every write gets a number from the sequencer.",
    },
    {
      value: "sequential",
      label: "Sequential",
      help: "Writes get a number; reads are answered from the copy at hand.",
    },
    {
      value: "causal",
      label: "Causal",
      help: "Reads and writes at hand; a write takes effect elsewhere after its causes.",
    },
    {
      value: "eventual",
      label: "Eventual",
      help: "Reads and writes at hand; the last stamp wins, and copies are compared now and then.",
    },
    {
      value: "weak",
      label: "Weak",
      help: "Reads and writes at hand; each write is sent once, and what comes last stays.",
    },
  ],
};
