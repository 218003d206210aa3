/** The text that this protocol shows to learners. */
import { formatValue, plural, type LogEvents, type NodeId } from "#sdk";
import type { Epoch } from "./messages.ts";

// Each note of fenced failover as a sentence: to a child (officers, numbered hats, a helmsman who keeps the ship’s book), and to an expert with its source.

const CHUBBY = "Burrows 2006 §2.4";
const KLEPPMANN = "Kleppmann 2016";
const DAVIDSON = "Davidson, Garcia-Molina & Skeen 1985";

interface InEpoch {
  readonly epoch: Epoch;
}

/** A request for a vote. */
interface VoteRequestData extends InEpoch {
  readonly for: NodeId;
}

/** `hears`: the primary that the one who refuses hears; empty when it hears none. */
interface RefusedVote extends VoteRequestData {
  readonly voted: Epoch;
  readonly hears: NodeId;
}

/** A request that the disk has served. */
export interface Served extends InEpoch {
  readonly by: NodeId;
}

/** `block`: counted from 1. */
interface Stored extends Served {
  readonly block: number;
  readonly client: NodeId;
  readonly op: number;
}

/** What stood there before: which request of whose it was, and which server had written it. */
interface Overwrote extends Stored {
  readonly whose: NodeId;
  readonly lost: number;
  readonly of: NodeId;
}

export const logEvents = {
  "hears-nobody": (n, { leader, epoch }: InEpoch & { readonly leader: NodeId }) => ({
    eli5:
      leader === ""
        ? `${n} hears no drum.`
        : `${n} has not heard the drum of ${leader} for a while. Is there still a captain?`,
    expert:
      leader === ""
        ? `${n} timed out: it knows no primary.`
        : `${n} timed out on the heartbeats of ${leader}, primary of epoch ${epoch}. It cannot tell a crash from a cut or a pause.`,
    source: "Fischer, Lynch & Paterson 1985",
  }),
  "asks-for-votes": (n, { epoch, peers }: InEpoch & { readonly peers: readonly NodeId[] }) => ({
    eli5: `${n} asks ${peers.join(", ")}: may I take hat number ${epoch}?`,
    expert: `${n} stands for epoch ${epoch} with its own vote and asks ${peers.join(", ")}.`,
    source: DAVIDSON,
  }),
  "takes-over-alone": (n, { epoch }: InEpoch) => ({
    eli5: `${n} asks nobody and takes hat number ${epoch}.`,
    expert: `${n} takes epoch ${epoch} by itself: without a majority another may take the same.`,
    source: DAVIDSON,
    weight: "turn",
  }),
  voted: (n, { epoch, for: candidate }: VoteRequestData) => ({
    eli5: `${n} hears no drum either and is for ${candidate}.`,
    expert: `${n} votes for ${candidate} in epoch ${epoch}, and for nobody else in it.`,
    weight: "detail",
  }),
  "refused-vote": (n, { epoch, for: candidate, voted, hears }: RefusedVote) => {
    if (hears === "")
      return {
        eli5: `${n} is not for ${candidate}: it has given its word for number ${voted}.`,
        expert: `${n} refuses its vote for epoch ${epoch} to ${candidate}: it has voted in epoch ${voted}.`,
        weight: "detail",
      };
    if (hears === n)
      return {
        eli5: `${n} is captain itself and says so to ${candidate}.`,
        expert: `${n} is primary and refuses its vote for epoch ${epoch} to ${candidate}.`,
        weight: "detail",
      };
    return {
      eli5: `${n} still hears the drum of ${hears} and is not for ${candidate}.`,
      expert: `${n} hears ${hears} and refuses its vote for epoch ${epoch} to ${candidate}.`,
      weight: "detail",
    };
  },
  "won-majority": (n, { epoch, votes }: InEpoch & { readonly votes: readonly NodeId[] }) => ({
    eli5: `${votes.join(", ")} are for ${n}: more than half. It takes hat number ${epoch} to the helmsman.`,
    expert: `${n} has the votes of ${votes.join(", ")}, a majority: epoch ${epoch} is its own. It claims the disk.`,
    source: DAVIDSON,
  }),
  "took-over": (n, { epoch, blocks }: InEpoch & { readonly blocks: number }) => ({
    eli5: `${n} is captain with hat number ${epoch}. It has read in the book how far it goes.`,
    expert: `${n} is primary of epoch ${epoch}. It read ${plural(blocks, "{n} block and will write behind it", "{n} blocks and will write behind them")}.`,
    source: CHUBBY,
    weight: "turn",
  }),
  "fenced-off": (n, { epoch, highest }: InEpoch & { readonly highest: Epoch }) => ({
    eli5: `${n} learns from the helmsman that there is hat number ${highest}, and takes its own off.`,
    expert: `${n}, primary of epoch ${epoch}, is fenced off by epoch ${highest} and steps down.`,
    source: KLEPPMANN,
    weight: "turn",
  }),
  "gives-way": (
    n,
    { to, epoch, newer }: InEpoch & { readonly to: NodeId; readonly newer: Epoch },
  ) => ({
    eli5: `${n} hears the drum of ${to} and takes its hat off.`,
    expert:
      newer === epoch
        ? `${n} hears ${to} as primary of its own epoch ${epoch} and gives way to the lower name.`
        : `${n}, primary of epoch ${epoch}, hears ${to} as that of epoch ${newer} and steps down.`,
    source: DAVIDSON,
    weight: "turn",
  }),
  resigned: (n, { epoch }: InEpoch) => ({
    eli5: `The helmsman does not answer ${n}. A captain whom the helm does not hear is none: it takes its hat off.`,
    expert: `${n}, primary of epoch ${epoch}, has had no answer of the disk for too long and resigns, so that another may try.`,
    source: "Pacemaker, no-quorum-policy and demotion",
    weight: "turn",
  }),

  // The disk.
  claimed: (n, { by, epoch, fencing }: Served & { readonly fencing: boolean }) => ({
    eli5: fencing
      ? `The helmsman sees ${by} with hat number ${epoch}. From now on he does nothing for a lower one.`
      : `The helmsman sees ${by} with hat number ${epoch}. He does not care about numbers.`,
    expert: fencing
      ? `${n} serves the claim of ${by}: epochs below ${epoch} are refused from now on.`
      : `${n} serves the claim of ${by} for epoch ${epoch} and goes on serving older ones.`,
    source: CHUBBY,
  }),
  stored: (n, { by, epoch, block }: Stored) => ({
    eli5: `The helmsman writes line ${block} for ${by}.`,
    expert: `${n} stores block ${block} for ${by} in epoch ${epoch}.`,
    weight: "detail",
  }),
  overwrote: (n, { by, epoch, block, of, whose }: Overwrote) => ({
    eli5: `The helmsman writes line ${block} for ${by}, over the line that ${of} had there for ${whose}!`,
    expert: `${n} stores block ${block} for ${by} in epoch ${epoch}, over a write by ${of} for ${whose}.`,
    source: "fenced(8), GFS",
    weight: "turn",
  }),
  refused: (
    n,
    { by, epoch, highest }: Served & { readonly highest: Epoch; readonly what: string },
  ) => ({
    eli5: `${by} comes with hat number ${epoch}. “I have seen number ${highest}”, says the helmsman, and does nothing.`,
    expert: `${n} refuses ${by}: its epoch ${epoch} is lower than ${highest}.`,
    source: KLEPPMANN,
    weight: "turn",
  }),
} satisfies LogEvents;

// What each promise is called, and what is said when it is broken.

export const invariantInfo = {
  oneEffectivePrimary: {
    id: "one-effective-primary",
    title: "One effective primary",
    eli5: "Several may believe that they are in charge, but only one at a time gets anything written.",
    source: "Budhiraja et al. 1993, Pb1; Burrows 2006 §2.4",
  },
  noAcknowledgedWriteLost: {
    id: "no-lost-write",
    title: "No acknowledged write is lost",
    eli5: "What somebody was told is done stays in the book.",
    source: "Davidson, Garcia-Molina & Skeen 1985",
  },
};

export const verdicts = {
  twoInOneEpoch: (other: string, by: string, epoch: number) => ({
    eli5: `${other} and ${by} both wear the hat with number ${epoch}, and both have had something written.`,
    expert: `Writes of ${other} and of ${by} have taken effect in epoch ${epoch}: it has two effective primaries.`,
  }),
  oldEpochWrites: (newest: { by: string; epoch: number }, by: string, epoch: number) => ({
    eli5: `${newest.by} has had the hat with number ${newest.epoch} for a while, and ${by} with number ${epoch} still gets something written.`,
    expert: `A write of ${by} in epoch ${epoch} has taken effect after ${newest.by} had claimed epoch ${newest.epoch}: there are two effective primaries.`,
  }),
  overwritten: (client: string, key: string, value: unknown) => ({
    eli5: `${client} was told that ${key} = ${formatValue(value)} is done, and somebody has written over it.`,
    expert: `${client}'s write ${key} = ${formatValue(value)} was acknowledged and is no longer on the disk: another primary has used its block.`,
  }),
};

/** What the inspector’s rows are for, by their names. */
export const help = {
  epoch: "The epoch of the last primary that it has heard of.",
  voted: "The latest epoch in which it has voted. It votes once in each.",
  leader: "Whom it takes for the primary.",
  blocks: "How many blocks it believes to be in use. The next write goes behind them.",
  pending: "Requests that the disk has not answered.",
  "highest epoch": "The highest epoch that has claimed it. With fencing it refuses lower ones.",
  "written over": "Blocks in which something else had stood.",
  queue: "Requests that wait their turn. A crash forgets them.",
};

export const diskHelp = {
  ...help,
  blocks: "How many blocks it has, up to the last that is written.",
};
