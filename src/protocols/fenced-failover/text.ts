/** The text that this protocol shows to learners. */
import { formatValue, listOf, plural, type LogEvents, type NodeId } from "#sdk";
import type { Epoch } from "./messages.ts";

// The child's text follows the lesson's story: keepers with numbered crowns, and Grandpa with the album.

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

/** A refused vote. `hears` is the primary that the voter hears, or an empty string. */
interface RefusedVote extends VoteRequestData {
  readonly voted: Epoch;
  readonly hears: NodeId;
}

/** A request that the disk has served. */
export interface Served extends InEpoch {
  readonly by: NodeId;
}

/** A stored write. `block` counts from 1. */
interface Stored extends Served {
  readonly block: number;
  readonly client: NodeId;
  readonly op: number;
}

/** A write that replaced another. The extra fields are the old write's client, request number, and server. */
interface Overwrote extends Stored {
  readonly whose: NodeId;
  readonly lost: number;
  readonly of: NodeId;
}

export const logEvents = {
  "hears-nobody": (n, { leader, epoch }: InEpoch & { readonly leader: NodeId }) => ({
    eli5:
      leader === ""
        ? `${n} can’t hear any keeper.`
        : `${n} hasn’t heard ${leader} in a while. Is anyone still in charge?`,
    expert:
      leader === ""
        ? `${n} times out without hearing from any primary.`
        : `${n} stops hearing heartbeats from ${leader}, the primary for epoch ${epoch}. It can’t tell a crash from a partition or a pause.`,
    source: "Fischer, Lynch & Paterson 1985",
  }),
  "asks-for-votes": (n, { epoch, peers }: InEpoch & { readonly peers: readonly NodeId[] }) => ({
    eli5: `${n} asks ${listOf(peers)}, “Can I be keeper number ${epoch}?”`,
    expert: `${n} votes for itself in epoch ${epoch} and requests votes from ${listOf(peers)}.`,
    source: DAVIDSON,
  }),
  "takes-over-alone": (n, { epoch }: InEpoch) => ({
    eli5: `${n} grabs crown number ${epoch} without asking.`,
    expert: `${n} takes epoch ${epoch} without a vote, so another server could take it too.`,
    source: DAVIDSON,
    weight: "turn",
  }),
  voted: (n, { epoch, for: candidate }: VoteRequestData) => ({
    eli5: `${n} can’t hear the keeper either and votes for ${candidate}.`,
    expert: `${n} gives ${candidate} its only vote for epoch ${epoch}.`,
    weight: "detail",
  }),
  "refused-vote": (n, { epoch, for: candidate, voted, hears }: RefusedVote) => {
    if (hears === "")
      return {
        eli5: `${n} already voted and says no to ${candidate}.`,
        expert: `${n} refuses to vote for ${candidate} in epoch ${epoch} because it already voted in epoch ${voted}.`,
        weight: "detail",
      };
    if (hears === n)
      return {
        eli5: `${n} tells ${candidate}, “No, I’m the keeper!”`,
        expert: `${n} is the primary, so it refuses to vote for ${candidate} in epoch ${epoch}.`,
        weight: "detail",
      };
    return {
      eli5: `${n} can still hear ${hears} and says no to ${candidate}.`,
      expert: `${n} still hears ${hears}, so it refuses to vote for ${candidate} in epoch ${epoch}.`,
      weight: "detail",
    };
  },
  "won-majority": (n, { epoch, votes }: InEpoch & { readonly votes: readonly NodeId[] }) => ({
    eli5: `More than half of the animals voted for ${n}, who shows Grandpa crown number ${epoch}.`,
    expert: `${n} wins epoch ${epoch} with votes from ${listOf(votes)} and claims the disk.`,
    source: DAVIDSON,
  }),
  "took-over": (n, { epoch, blocks }: InEpoch & { readonly blocks: number }) => ({
    eli5: `${n} is keeper number ${epoch} now.`,
    expert: `${n} is the primary for epoch ${epoch} and will append after ${plural(blocks, "{n} existing block", "{n} existing blocks")}.`,
    source: CHUBBY,
    weight: "turn",
  }),
  "fenced-off": (n, { epoch, highest }: InEpoch & { readonly highest: Epoch }) => ({
    eli5: `Grandpa tells ${n} about keeper number ${highest}, so ${n} takes off the crown.`,
    expert: `${n}, the primary for epoch ${epoch}, is fenced by epoch ${highest} and steps down.`,
    source: KLEPPMANN,
    weight: "turn",
  }),
  "gives-way": (
    n,
    { to, epoch, newer }: InEpoch & { readonly to: NodeId; readonly newer: Epoch },
  ) => ({
    eli5: `${n} hears that ${to} is the keeper and takes off the crown.`,
    expert:
      newer === epoch
        ? `${n} learns that ${to} is also the primary for epoch ${epoch} and yields to it.`
        : `${n}, the primary for epoch ${epoch}, gets a heartbeat from ${to} in epoch ${newer} and steps down.`,
    source: DAVIDSON,
    weight: "turn",
  }),
  resigned: (n, { epoch }: InEpoch) => ({
    eli5: `Grandpa isn’t answering, so ${n} takes off the crown and lets someone else try.`,
    expert: `${n}, the primary for epoch ${epoch}, gets no response from the disk and resigns so that another server can try.`,
    source: "Pacemaker, no-quorum-policy and demotion",
    weight: "turn",
  }),

  // The disk.
  claimed: (n, { by, epoch, fencing }: Served & { readonly fencing: boolean }) => ({
    eli5: fencing
      ? `Grandpa sees that ${by} is number ${epoch}. Now he’ll ignore smaller numbers.`
      : `Grandpa sees that ${by} is number ${epoch}, but he isn’t checking numbers.`,
    expert: fencing
      ? `${n} accepts ${by}’s claim and will now reject epochs below ${epoch}.`
      : `${n} accepts ${by}’s claim for epoch ${epoch} but keeps serving older epochs.`,
    source: CHUBBY,
  }),
  stored: (n, { by, epoch, block }: Stored) => ({
    eli5: `Grandpa glues ${by}’s photo on page ${block}.`,
    expert: `${n} stores block ${block} for ${by} in epoch ${epoch}.`,
    weight: "detail",
  }),
  overwrote: (n, { by, epoch, block, of, whose }: Overwrote) => ({
    eli5: `Grandpa glues ${by}’s photo on page ${block}, right over the one that ${of} sent for ${whose}!`,
    expert: `${n} stores block ${block} for ${by} in epoch ${epoch}, overwriting what ${of} wrote for ${whose}.`,
    source: "fenced(8), GFS",
    weight: "turn",
  }),
  refused: (
    n,
    { by, epoch, highest }: Served & { readonly highest: Epoch; readonly what: string },
  ) => ({
    eli5: `${by} is number ${epoch}. “Too late!” says Grandpa. “I’ve already seen number ${highest}.”`,
    expert: `${n} rejects ${by}’s request because epoch ${epoch} is older than epoch ${highest}.`,
    source: KLEPPMANN,
    weight: "turn",
  }),
} satisfies LogEvents;

export const invariantInfo = {
  oneEffectivePrimary: {
    id: "one-effective-primary",
    title: "At most one effective primary",
    eli5: "Two animals might wear crowns, but only one at a time gets photos into the album.",
    source: "Budhiraja et al. 1993, Pb1; Burrows 2006 §2.4",
  },
  noAcknowledgedWriteLost: {
    id: "no-lost-write",
    title: "No acknowledged write is lost",
    eli5: "Once you hear “Saved!” your photo stays in the album.",
    source: "Davidson, Garcia-Molina & Skeen 1985",
  },
};

export const verdicts = {
  twoInOneEpoch: (other: string, by: string, epoch: number) => ({
    eli5: `${other} and ${by} are both number ${epoch}, and Grandpa glued in photos for both.`,
    expert: `${other} and ${by} both wrote to the disk in epoch ${epoch}, so it has two effective primaries.`,
  }),
  oldEpochWrites: (newest: { by: string; epoch: number }, by: string, epoch: number) => ({
    eli5: `${newest.by} is keeper number ${newest.epoch}, but Grandpa still glued in a photo for ${by}, number ${epoch}.`,
    expert: `${by} wrote to the disk in epoch ${epoch} after ${newest.by} claimed epoch ${newest.epoch}, so there are two effective primaries.`,
  }),
  overwritten: (client: string, key: string, value: unknown) => ({
    eli5: `${client} heard “Saved!” for ${formatValue(value)}, but another photo got glued on top of it.`,
    expert: `${client}’s write ${key} = ${formatValue(value)} was acknowledged, but another primary overwrote its block.`,
  }),
};

/** The help text for each inspector row. */
export const help = {
  epoch: "The epoch of the latest primary that this server knows about.",
  voted: "The latest epoch in which this server voted. It votes once per epoch.",
  leader: "The server that it believes is the primary.",
  blocks: "How many blocks it believes are in use. Its next write goes after them.",
  pending: "Requests that the disk hasn’t answered.",
  "highest epoch":
    "The highest epoch that has claimed the disk. With fencing on, it rejects lower ones.",
  overwritten: "The blocks in which one write replaced another.",
  queue: "The requests that are waiting. A crash loses them.",
};

export const diskHelp = {
  ...help,
  blocks: "The number of blocks, up to the last one written.",
};
