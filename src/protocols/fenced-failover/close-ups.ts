/** A close-up of the latest election. */
import { defineChecks, majority, nodeSelectors, type Card, type NodeId } from "#sdk";
import type { Epoch, FailoverMessage } from "./messages.ts";
import { SERVER } from "./selectors.ts";
import type { logEvents } from "./text.ts";

const { defineMetric } = defineChecks<typeof logEvents, FailoverMessage>();

interface Election {
  readonly candidate: NodeId;
  readonly epoch: Epoch;
  /** The votes that have been cast. Some may not have reached the candidate yet. */
  readonly votes: Readonly<Record<NodeId, boolean>>;
}

function withVote(election: Election | null, epoch: Epoch, voter: NodeId, vote: boolean) {
  if (election?.epoch !== epoch) return election;
  return { ...election, votes: { ...election.votes, [voter]: vote } };
}

/** Shows each server's vote in the latest election, and the count against a majority. */
export const ballots = defineMetric<Election | null>({
  id: "ballots",
  start: () => null,
  on: {
    log: {
      "asks-for-votes": (_, { epoch }, { node }) => ({
        candidate: node,
        epoch,
        votes: { [node]: true },
      }),
      voted: (election, { epoch, for: candidate }, { node }) =>
        candidate === election?.candidate ? withVote(election, epoch, node, true) : election,
      "refused-vote": (election, { epoch, for: candidate }, { node }) =>
        candidate === election?.candidate ? withVote(election, epoch, node, false) : election,
    },
  },
  read: () => [],
  figure(election, world) {
    const names = nodeSelectors(SERVER).names(world);
    const needed = majority(names.length);
    const votes = election?.votes ?? {};
    const count = Object.values(votes).filter(Boolean).length;
    const cards = names.map((title): Card => {
      const vote = votes[title];
      if (vote === undefined) return { title, value: "?", state: "open" };
      const emblem = vote ? "thumbs-up" : "thumbs-down";
      return { title, emblem, tone: "candidate", stamp: vote ? "yes" : "no" };
    });
    const total: Card = {
      title: "Votes",
      value: `${count} of ${names.length}`,
      meter: { value: count, max: names.length, threshold: needed },
      link: { sign: "=" },
      ...(count >= needed
        ? { severity: "good", stamp: "majority" }
        : { severity: "warning", stamp: `needs ${needed}` }),
    };
    const title = election ? `Should ${election.candidate} take over?` : "No vote yet";
    return { type: "cards", title, rows: [{ cards: [...cards, total] }] };
  },
});
