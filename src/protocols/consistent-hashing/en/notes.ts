/** Each note as a sentence: to a child (a village round a pond whose houses keep its books), and to an expert with its source. */
import type { NodeId } from "../../../kernel/behavior.ts";
import { plural } from "../../../text/plural.ts";
import type { LogEvents } from "../../notes.ts";
import { PLACEMENT_NAMES, type Placement } from "../placement.ts";

/** How many keys move, and between whom. */
interface Keys {
  readonly keys: number;
}

/** `keeps`: it keeps its copies until they have been received. */
interface Gives extends Keys {
  readonly to: readonly NodeId[];
  readonly keeps: boolean;
}

/** A change of the view. `node`: the one that comes or goes; `members`: how many there are now. */
interface Turn {
  readonly node: NodeId;
  readonly members: number;
  readonly placement: Placement;
  readonly epoch: number;
}

type Epoch = Pick<Turn, "epoch">;

export const logEvents = {
  // Nodes.
  gives: (n, { keys, to, keeps }: Gives) => ({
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
  joins: (_, { node, members, placement }: Turn) => ({
    eli5: `House ${node} belongs to the village from now on. Everybody gets the new list.`,
    expert: `A new view: ${node} joins as one of ${members} nodes, placed by ${PLACEMENT_NAMES[placement]}.`,
    source: "Karger et al. 1997, views",
    weight: "turn",
  }),
  leaves: (_, { node, members, placement }: Turn) => ({
    eli5: `House ${node} does not belong any more. Its books go to others.`,
    expert: `A new view: ${node} leaves, ${plural(members, "{n} node is", "{n} nodes are")} left, placed by ${PLACEMENT_NAMES[placement]}.`,
    source: "Karger et al. 1997, views",
    weight: "turn",
  }),
  "placed-anew": (_, { placement }: Turn) => ({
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
