/** The text that this protocol shows to learners. */
import {
  formatVector,
  plural,
  type LogEvents,
  type NodeId,
  type Parameter,
  type ParameterValue,
  type Rule,
  type VersionVector,
} from "#sdk";
import type { Update } from "./messages.ts";
import { DEDUPE_OPS, OBJECT, OP_BASED, SPREAD, STATE_BASED, UNIQUE_TAGS } from "./state.ts";
import type { ObjectType, Schema } from "./objects.ts";

// Each note of a replica as a sentence: to a child (friends who each have a notebook of their own and write in it whenever they like, also when no post comes), and to an expert with the source.

/** An update by name, and what its object says afterwards. */
interface UpdateData extends Pick<Update, "origin" | "key" | "asked"> {
  readonly update: string;
  readonly value: string;
}

/** By origin, how many of its updates a payload brings. */
interface Merged {
  readonly from: NodeId;
  readonly news: readonly { readonly origin: NodeId; readonly count: number }[];
}

interface SentAgain {
  readonly to: readonly NodeId[];
  readonly updates: readonly string[];
}

/** `cart = milk tea`; what is empty shows as such. */
const shown = ({ key, value }: UpdateData) => `${key} = ${value === "" ? "nothing" : value}`;

export const logEvents = {
  updated: (node, data: UpdateData & Update) => ({
    label: data.asked,
    eli5: `${node} writes “${data.asked}” into its own notebook, and asks nobody. There it says ${shown(data)} now.`,
    expert: `${node} does ${data.asked} as ${data.update} at the source, without coordination: ${shown(data)}.`,
    source: "Shapiro et al. 2011: updates at the source, without synchronisation",
  }),
  delivered: (node, data: UpdateData) => ({
    label: `${data.update} takes effect`,
    eli5: `${node} hears from ${data.origin} of “${data.asked}” and does the same. There it says ${shown(data)} now.`,
    expert: `${data.update} (${data.asked}) takes effect at ${node}, its causes first: ${shown(data)}.`,
    source: "Shapiro et al. 2011: operation-based objects",
  }),
  merged(node, { from, news }: Merged) {
    const count = news.reduce((sum, entry) => sum + entry.count, 0);
    const by = news.map((entry) => `${entry.origin} +${entry.count}`).join(", ");
    return {
      label: "merges",
      eli5: `${node} lays the notebook of ${from} beside its own and copies what it lacks: ${plural(count, "{n} change", "{n} changes")}.`,
      expert: `${node} merges the payload of ${from}, with ${plural(count, "{n} update", "{n} updates")} that it had not seen (${by}): the join of both.`,
      source: "Shapiro et al. 2011: state-based objects, monotonic semilattice",
    };
  },
  copy: (node, { update, asked, origin }: UpdateData) => ({
    label: `knows ${update}`,
    eli5: `${node} has done “${asked}” of ${origin} already and does it no second time.`,
    expert: `${update} has taken effect at ${node}: a copy, and only acknowledged.`,
    source: "Shapiro et al. 2011: operation-based objects are delivered exactly once",
    weight: "detail",
  }),
  again: (node, data: UpdateData) => ({
    label: `${data.update} a second time`,
    eli5: `${node} hears once more of “${data.asked}” of ${data.origin}, and does it once more! There it says ${shown(data)} now.`,
    expert: `A copy of ${data.update} (${data.asked}) takes effect at ${node} again: ${shown(data)}.`,
    source: "Shapiro et al. 2011: operation-based objects are delivered exactly once",
    weight: "turn",
  }),
  early: (
    node,
    { update, asked, origin, missing }: UpdateData & { readonly missing: string[] },
  ) => ({
    label: `${update} waits`,
    eli5: `${node} hears of “${asked}” of ${origin}, but something that came before is missing. It waits for that.`,
    expert: `${update} waits at ${node} for its causes ${missing.join(", ")}.`,
    source: "Birman et al. 1991, CBCAST",
  }),
  "sent-again": (node, { to, updates }: SentAgain) => ({
    label: "sends again",
    eli5: `${node} has not heard that its news came to ${to.join(", ")}, and writes again.`,
    expert: `${node} has no acknowledgement from ${to.join(", ")} and sends ${updates.join(", ")} again.`,
    source: "Shapiro et al. 2011: operation-based objects need reliable broadcast",
  }),
  woke: (node, { seen }: { readonly seen: VersionVector }) => ({
    label: "wakes up",
    eli5: `${node} wakes up and opens its notebook. All is still in it.`,
    expert: `${node} restarts from disk, having seen ${formatVector(seen)}.`,
    source: "Shapiro et al. 2011: a process may crash and recover, its memory intact",
  }),
} satisfies LogEvents;

// What each promise is called, and what is said when it is broken.

export const invariantInfo = {
  strongConvergence: {
    id: "strong-convergence",
    title: "Strong convergence",
    eli5: "Who has heard of the same changes shows the same, no matter in which order.",
    source: "Shapiro et al. 2011, Strong Eventual Consistency",
  },
  addWins: {
    id: "add-wins",
    title: "Add wins",
    eli5: "What somebody has put in stays until somebody who saw it there takes it out.",
    source: "Shapiro et al. 2011, specification 15; Bieniusa et al. 2012",
  },
  countedOnce: {
    id: "counted-once",
    title: "Every update counts once",
    eli5: "A counter shows how often people have counted: nothing is lost, nothing counts twice.",
    source: "Shapiro et al. 2011, specifications 5 to 7; Burckhardt et al. 2014",
  },
  neverBelowZero: {
    id: "never-below-zero",
    title: "Never below zero",
    eli5: "Nobody sells what has been sold already.",
    source: "Bailis et al. 2014: invariants that need coordination",
  },
  causalDelivery: {
    id: "causal-delivery",
    title: "Causal delivery",
    eli5: "Nobody hears an answer before the question.",
    source: "Birman et al. 1991; Shapiro et al. 2011: operation-based objects",
  },
};

export const verdicts = {
  diverged: (
    isSame: boolean,
    second: string,
    object: string,
    was: string,
    is: string,
    first: string,
    seen: string,
  ) => ({
    eli5: isSame
      ? `${second} showed ${object} = “${was}” and now shows “${is}”, although it has heard of nothing new.`
      : `${first} and ${second} have heard of the same changes, and yet one shows ${object} = “${was}” and the other “${is}”.`,
    expert: `Having seen the updates ${seen}, ${first} answers ${object} = “${was}” and ${second} answers “${is}”.`,
  }),
  addLost: (
    add: { origin: string; asked: string },
    element: string,
    key: string,
    id: string,
    update: string,
  ) => ({
    eli5: `${add.origin} has put ${element} into ${key}, and nobody who saw it there has taken it out. Yet it is gone at ${id}.`,
    expert: `${id} lacks ${element} in ${key}, although it has seen ${update} (${add.asked}) and no remove that had seen ${update}.`,
  }),
  removeLost: (key: string, element: string, id: string) => ({
    eli5: `All that was ever put into ${key} of ${element} was taken out again, and yet ${id} shows it.`,
    expert: `${id} has ${element} in ${key}, although every add of it that ${id} has seen was seen by a remove that ${id} has seen too.`,
  }),
  miscounted: (id: string, key: string, value: string, sum: number, seen: string) => ({
    eli5: `${id} shows ${key} = ${value}, but what people have counted comes to ${sum}.`,
    expert: `${id} answers ${key} = ${value}; the updates that it has seen, ${seen}, come to ${sum}.`,
  }),
  belowZero: (id: string, key: string, value: string) => ({
    eli5: `${id} shows ${key} = ${value}: more was taken than was there.`,
    expert: `${id} answers ${key} = ${value}. Each decrement was done where it was asked for, and nobody else was asked.`,
  }),
  effectBeforeCause: (
    id: string,
    early: { asked: string; origin: string },
    update: string,
    seen: string,
    causes: string,
  ) => ({
    eli5: `${id} has heard of ${early.asked} of ${early.origin}, but not of all that ${early.origin} had heard of before.`,
    expert: `${update} has taken effect at ${id}, which has seen ${seen}; its causes are ${causes}.`,
  }),
};

/** What the inspector’s rows are for, by their names. */
export const help = {
  "known of others": "What each other replica has said that it has seen.",
  waiting: "Operations whose causes are missing.",
  seen: "How many updates of each replica it has.",
  "not acknowledged": "Its own updates that not everybody has acknowledged.",
};

/** For rows that their name does not identify. */
export const rowHelp = {
  key: "The payload: what merging needs, and more than what is shown.",
};

// What each rule is for, and what history knows it by.

export const rules: readonly Rule[] = [
  {
    id: UNIQUE_TAGS,
    label: "unique tags",
    eli5: "Whatever is put into the set bears a tag that nobody else can draw. Without it, two friends put milk on the list with the same tag, and who crosses out one crosses out both.",
    expert:
      "An add’s tag is a number and the replica’s name. Off: the number alone, so that concurrent adds of an element may draw one tag, and a remove that has seen the one takes the other too.",
    source: "Shapiro et al. 2011, specification 15 (§3.3.5)",
    realWorld:
      "Amazon’s cart kept no tags: merging its versions lost no add, but deleted items could come back (Dynamo 2007, §4.4). Riak’s sets (2.0) note who added an element, and that one’s count; Redis Active-Active keeps its own marks for the same. Two clients of Yrs, a port of Yjs, that share an id corrupt their document beyond repair (its documentation).",
  },
  {
    id: DEDUPE_OPS,
    label: "dedupe operations",
    eli5: "News that comes twice is done once. Without it, who is told twice counts twice.",
    expert:
      "An operation that has taken effect is recognised by its origin and number, and only acknowledged. Off: every copy takes effect; those of a set, a register or a text come to the same, an increment does not.",
    source: "Shapiro et al. 2011: operation-based objects are delivered exactly once",
    realWorld:
      "Cassandra’s counters, from 0.8 (2011), logged increments: replaying the log could count twice. Since 2.1 (2014) the sum is logged, which may be replayed. Automerge knows each change by its hash and drops copies; updates of Yjs are idempotent. A client of Riak that repeats an unanswered increment may still count twice.",
  },
];

// What a learner may set, and what that does.

/** What is said of each type where one is chosen. */
const TYPES: Readonly<Record<ObjectType, Required<Pick<ParameterValue, "label" | "help">>>> = {
  "g-counter": {
    label: "Grow-only counter",
    help: "G-counter: everybody counts its own, and the sum is shown.",
  },
  "pn-counter": {
    label: "Up/down counter",
    help: "PN-counter: two counters that grow, and their difference is shown.",
  },
  "lww-register": {
    label: "Register",
    help: "LWW-register: one value, and the last assignment wins.",
  },
  "or-set": {
    label: "Set",
    help: "OR-set: add and remove; an add of which a remove did not know wins.",
  },
  rga: {
    label: "Text",
    help: "RGA: letters, each put behind another one; deleted ones leave a tombstone.",
  },
};

/** The choice of the object that clients work on, in the order of the schema. */
export function objectParameter(schema: Schema): Parameter {
  return {
    id: OBJECT,
    label: "Data type",
    help: "The object that clients work on and replicas show; the others stay as they are.",
    values: Object.entries(schema).map(([value, type]) => ({ value, ...TYPES[type] })),
  };
}

export const spreadParameter: Parameter = {
  id: SPREAD,
  label: "Replication",
  help: "What replicas send to each other.",
  values: [
    {
      value: STATE_BASED,
      label: "State-based",
      help: "All that they hold, now and then; the receiver merges.",
    },
    {
      value: OP_BASED,
      label: "Operation-based",
      help: "Each operation, at once; it takes effect once, after its causes.",
    },
  ],
};
