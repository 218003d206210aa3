/** The text that this protocol shows to learners. */
import { formatSeconds, plural, type LogEvents, type Micros, type NodeId } from "#sdk";
import { PLACEMENT_NAMES, type Placement } from "./placement.ts";

// Each note as a sentence: to a child (a village round a pond whose houses keep its books), and to an expert with its source.

/** How many keys move, and between whom. */
interface Keys {
  readonly keys: number;
}

/** `keeps`: it keeps its copies until they have been received. */
interface HandoffData extends Keys {
  readonly to: readonly NodeId[];
  readonly keeps: boolean;
}

/** A change of the view. `node`: the one that comes or goes; `members`: how many there are now. */
interface ViewChangeData {
  readonly node: NodeId;
  readonly members: number;
  readonly placement: Placement;
  readonly epoch: number;
}

type Epoch = Pick<ViewChangeData, "epoch">;

export const logEvents = {
  // Nodes.
  gives: (n, { keys, to, keeps }: HandoffData) => ({
    eli5: `House ${n} carries ${plural(keys, "{n} book to where it belongs", "{n} books to where they belong")} now: ${to.join(", ")}.`,
    expert: keeps
      ? plural(
          keys,
          `${n} knows the new view: it sends {n} key to ${to.join(", ")} and keeps a copy until that is received.`,
          `${n} knows the new view: it sends {n} keys to ${to.join(", ")} and keeps copies until they are received.`,
        )
      : plural(
          keys,
          `${n} sends {n} key to ${to.join(", ")} and deletes its own copy at once.`,
          `${n} sends {n} keys to ${to.join(", ")} and deletes its own copies at once.`,
        ),
    source: "Karger et al. 1997; DeCandia et al. 2007 §4.9",
  }),
  waits: (n, { from }: { readonly from: readonly NodeId[] }) => ({
    eli5: `House ${n} waits for books from ${from.join(", ")}.`,
    expert: `${n} owns keys that are to come from ${from.join(", ")}; until then it answers “moving” for them.`,
    source: "DeCandia et al. 2007 §4.9",
  }),
  received: (n, { keys, from }: Keys & { readonly from: NodeId; readonly left: number }) => ({
    eli5: `House ${n} puts ${plural(keys, "{n} book", "{n} books")} from ${from} on its shelf and sends word.`,
    expert: `${n} has ${plural(keys, "{n} key", "{n} keys")} from ${from} on disk and acknowledges.`,
    source: "DeCandia et al. 2007 §4.9",
  }),
  forgets: (n, { keys, to }: Keys & { readonly to: NodeId }) => ({
    eli5: `House ${n} hears that ${to} has the ${plural(keys, "book, and throws its own copy", "{n} books, and throws its own copies")} away.`,
    expert: `${to} has acknowledged: ${n} deletes its ${plural(keys, "copy of {n} key", "copies of {n} keys")}.`,
    weight: "detail",
  }),
  "still-moving": (n) => ({
    eli5: `House ${n} says: that book is still on its way to me. Ask again in a moment.`,
    expert: `${n} owns the key by its view and has not received it: “moving”, the client tries again.`,
    source: "Redis Cluster specification, TRYAGAIN",
  }),
  "old-view": (n) => ({
    eli5: `House ${n} says: your list of houses is old. Here is mine.`,
    expert: `The request carries an older epoch than ${n}’s: it is not served, and the answer carries the newer view.`,
    source: "Redis Cluster specification, MOVED",
  }),
  "has-none": (n, { key }: { readonly key: string }) => ({
    eli5: `House ${n} says: I have no book ${key}.`,
    expert: `${n} is asked for ${key} and answers that there is no such key.`,
    source: "Karger et al. 1997",
    weight: "turn",
  }),

  // The membership service.
  joins: (_, { node, members, placement }: ViewChangeData) => ({
    eli5: `House ${node} belongs to the village from now on. Everybody gets the new list.`,
    expert: `A new view: ${node} joins as one of ${members} nodes, placed by ${PLACEMENT_NAMES[placement]}.`,
    source: "Karger et al. 1997, views",
    weight: "turn",
  }),
  leaves: (_, { node, members, placement }: ViewChangeData) => ({
    eli5: `House ${node} does not belong any more. Its books go to others.`,
    expert: `A new view: ${node} leaves, ${plural(members, "{n} node is", "{n} nodes are")} left, placed by ${PLACEMENT_NAMES[placement]}.`,
    source: "Karger et al. 1997, views",
    weight: "turn",
  }),
  "placed-anew": (_, { placement }: ViewChangeData) => ({
    eli5: "The same houses, but another way to share the books out among them.",
    expert: `A new view with the same members, placed by ${PLACEMENT_NAMES[placement]}.`,
    source: "Karger et al. 1997, views",
    weight: "turn",
  }),
  "all-settled": (_, { epoch }: Epoch) => ({
    eli5: "Every book is where it belongs.",
    expert: `Everybody concerned has settled under view ${epoch}; the next change may begin.`,
    source: "Karger et al. 1997, views",
  }),

  // Clients.
  learns: (c, { epoch }: Epoch) => ({
    eli5: `${c} looks at the new list and asks at another house.`,
    expert: `${c} takes over view ${epoch} and asks the node that it names.`,
    weight: "detail",
  }),
} satisfies LogEvents;

// What each promise is called, and what is said when it is broken.

export const invariantInfo = {
  noKeyLost: {
    id: "no-key-lost",
    title: "No key is lost",
    eli5: "Every book stands on a shelf, or is on its way to one.",
    source: "Lamport 1977, safety; DeCandia et al. 2007 §4.9",
  },
  lookupsFind: {
    id: "lookup-finds",
    title: "A lookup finds what was stored",
    eli5: "If you ask for a book, you get it, with everything that was last written into it.",
    source: "Herlihy & Wing 1990, for the newest version known",
  },
  monotone: {
    id: "monotone",
    title: "Monotonicity",
    eli5: "When a house is built, books go there and nowhere else. All others stay where they are.",
    source: "Karger et al. 1997, monotonicity",
  },
  loadBound: {
    id: "load-bound",
    title: "Loads are bounded",
    eli5: "No house has more books than the number on its door allows.",
    source: "Mirrokni, Thorup & Zadimoghaddam 2016",
  },
};

export const verdicts = {
  keysLost: (count: number, names: string, time: Micros) => ({
    eli5: plural(
      count,
      `Book ${names} is gone: no house has it, and nobody carries it.`,
      `{n} books are gone, ${names} among them: no house has them, and nobody carries them.`,
    ),
    expert: plural(
      count,
      `{n} key is on no disk and in no message at ${formatSeconds(time)}: ${names}.`,
      `{n} keys are on no disk and in no message at ${formatSeconds(time)}: ${names}, …`,
    ),
  }),
  wroteElsewhere: (who: string, key: string, at: string, version: number, least: number) => ({
    eli5: `${who} was told that book ${key} is written, but it was written into another one than everybody knows.`,
    expert: `${who}’s write of ${key} was acknowledged at ${at} as version ${version}; version ${least} had been acknowledged before it began.`,
  }),
  keyNotFound: (who: string, key: string, isThere: boolean, at: string, least: number) => ({
    eli5: `${who} asked for book ${key} and heard that there is none. ${isThere ? "There is." : "There was one, and no house has it now."}`,
    expert: `${who}’s lookup of ${key} was answered at ${at} with “no such key”; version ${least} ${isThere ? "is stored" : "was stored once, and is on no disk now"}.`,
  }),
  staleRead: (who: string, key: string, version: number, at: string, least: number) => ({
    eli5: `${who} got an old book ${key}, without what was last written into it.`,
    expert: `${who} read version ${version} of ${key} at ${at}; version ${least} was known before the lookup began.`,
  }),
  needlessMove: (keys: number, from: string, to: string, came: string | null, epoch: number) => ({
    eli5: `${plural(keys, "{n} book goes", "{n} books go")} from ${from} to ${to}, between two old houses.`,
    expert: came
      ? `${plural(keys, "{n} key moves", "{n} keys move")} from ${from} to ${to}, though ${came} joined (view ${epoch}).`
      : `${plural(keys, `{n} key of ${from}, which stays, moves`, `{n} keys of ${from}, which stays, move`)} to ${to} (view ${epoch}).`,
  }),
  overloaded: (id: string, count: number, most: number) => ({
    eli5: `House ${id} has ${count} books; with a number on its door it would have ${most} at most.`,
    expert: `${id} has ${count} keys; ⌈c·K/N⌉ is ${most}.`,
  }),
};

/** What the inspector’s rows are for, by their names. */
export const help = {
  keys: "What it keeps. The colour of a cell says at which node the key began.",
  view: "The number of the view that it goes by; each change makes the next.",
  members: "Who belongs, in the order in which they joined.",
  placement: "How keys are shared out among the members.",
  leaving: "Keys that are sent to their new node and not known to be there.",
  "waits for": "From whom keys are still to come.",
  "still to come": "Keys that belong to it and are not here yet.",
  "not settled": "Who still has keys to give or to get. The next change waits for them.",
  operations: "How many it has asked; the number is kept, so that none is used twice.",
};
