/** The text that this lesson shows to learners. */
import { workloadParameter, integerRange, type Parameter, type Rule } from "#sdk";
import { HINTED_HANDOFF, READ_REPAIR, STRICT_QUORUM } from "../../protocols/dynamo/state.ts";

// What each rule is for, and what history knows it by.

export const rules: readonly Rule[] = [
  {
    id: READ_REPAIR,
    label: "read repair",
    eli5: "A friend who showed somebody an old page is given the new one. Without it the old page stays in the notebook until somebody brings the slip.",
    expert:
      "A coordinator sends the version that a read returns to every node of the key’s home that answered it with an older one, also to those who answer late. Off: a stale replica stays stale although a read has seen that it is.",
    source: "DeCandia 2007 §5",
    realWorld:
      "Cassandra waits for this repair before it answers, so that two quorum reads in a row do not go back; since 4.0 a table may turn it off (CASSANDRA-14635). Here, as in Dynamo, the client is answered first.",
  },
  {
    id: HINTED_HANDOFF,
    label: "hinted handoff",
    eli5: "What a friend has missed is kept in a pocket and brought over later. Without it the slip stays in the pocket for ever.",
    expert:
      "A version that a node of the key’s home has not acknowledged is kept for it on disk and sent to it every 1.5 s until it is. Off: hints stay where they are, and replicas that nobody reads from do not converge.",
    source: "DeCandia 2007 §4.6",
    realWorld:
      "Cassandra’s documentation calls its hints best effort and no substitute for repair: for a node that is away longer than three hours, by default, no more are written.",
  },
  {
    id: STRICT_QUORUM,
    label: "strict quorum",
    eli5: "Only the friends to whom a thing belongs count. Without it the neighbours count, too: more slips are kept, and the friends may not know of them.",
    expert:
      "Only the first N of the preference list count towards R and W. Off, the quorum is sloppy: others stand in for those that are silent, so operations succeed on both sides of a partition, and R + W > N no longer makes a read and a write share a node.",
    source: "Gifford 1979; DeCandia 2007 §4.6",
    realWorld:
      "Dynamo (2007) is sloppy on purpose: a cart that takes no item is worse than a stale one. In Riak a request may ask for strictness, by counting primary nodes alone (PR and PW); Cassandra counts the key’s own replicas and refuses without enough of them.",
  },
];

// What a learner may set, and what that does.

function count(
  id: string,
  label: string,
  help: string,
  values: readonly (readonly [value: string, help?: string])[],
  atStart: boolean,
): Parameter {
  return {
    id,
    label,
    help,
    range: integerRange(1, 9),
    ...(atStart ? { atStart: true } : {}),
    values: values.map(([value, description]) => ({
      value,
      label: value,
      ...(description === undefined ? {} : { help: description }),
    })),
  };
}

export const parameters: readonly Parameter[] = [
  count(
    "r",
    "Read quorum (R)",
    "How many answers a read waits for, from 1 to N. The newest of them is returned.",
    [["2"], ["1", "The first to answer is believed."], ["3"], ["4"], ["5"]],
    false,
  ),
  count(
    "w",
    "Write quorum (W)",
    "How many must have a write on disk before its client is told, from 1 to N. All N are sent it.",
    [["2"], ["1", "The first to have it suffices."], ["3"], ["4"], ["5"]],
    false,
  ),
  count(
    "n",
    "Replicas (N)",
    "How many nodes keep a key: the first of its preference list. No fewer than R and W, and no more than there are servers.",
    [["3"], ["2"], ["1", "No copies: turn R and W down to 1 first."], ["4"], ["5"]],
    true,
  ),
  {
    id: "asks",
    label: "Send requests to",
    help: "To whom a read or a write is sent at first. If one of them is silent for 0.6 s, the coordinator asks all.",
    values: [
      {
        value: "all",
        label: "All N replicas",
        help: "As Dynamo does: the others catch up by themselves, and R and W say only how many are waited for.",
      },
      {
        value: "few",
        label: "Only R or W replicas",
        help: "As many as have to answer, drawn at random: the quorums of PBS’s closed form. The rest hear of a write by repair or hint.",
      },
    ],
  },
  workloadParameter,
  {
    id: "servers",
    label: "Servers",
    help: "How many nodes are on the ring. Each key is stored on N of them.",
    values: ["5", "3", "9"].map((value) => ({ value, label: value })),
    range: integerRange(3, 9),
    atStart: true,
  },
];

/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  apart: {
    label: "Make n3 miss a write",
    key: "O",
    help: "n1 and n2 do not hear n3 for two and a half seconds while x is written; another node keeps the write for those that missed it.",
  },
  "apart-and-read": {
    label: "Read from a stale replica",
    key: "R",
    help: "n3 misses a write of x, and all three clients ask for x before a hint can come home.",
  },
  split: {
    label: "Partition x’s replicas",
    key: "S",
    help: "n1 and c1 stay with the remaining nodes, and n2, n3, c2 and c3 are cut off: one of x’s home here, two there.",
  },
  "split-and-write": {
    label: "Partition with a sloppy quorum",
    key: "N",
    help: "The same split under a sloppy quorum: c1 writes x three times, and other nodes keep it for n2 and n3.",
  },
  "both-write": {
    label: "Concurrent writes",
    key: "W",
    help: "c1 and c2 write x at the same moment; the later stamp stays.",
  },
  "fast-clock": {
    label: "A fast clock",
    key: "K",
    help: "n2’s clock is 3 s fast. It stamps c1’s write A; a second later c2 writes B, is told that it is kept, and B is gone for good.",
  },
};
