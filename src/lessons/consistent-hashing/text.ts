/** The text that this lesson shows to learners. */
import { workloadParameter, integerRange, type Parameter, type Rule } from "#sdk";
import {
  HANDOFF,
  KEEP_UNTIL_RECEIVED,
  SAME_VIEW,
} from "../../protocols/consistent-hashing/node-state.ts";
import { KEYS, MEMBERS } from "./topology.ts";

// What each rule is for, and what history knows it by.

export const rules: readonly Rule[] = [
  {
    id: HANDOFF,
    label: "handoff",
    eli5: "A house that is to get a book says “still on its way” until the book is there. Without it, the house looks at its empty shelf and says “no such book”.",
    expert:
      "A new owner answers for a key only after it has received it; until then it answers “moving”, and the client tries again. Off: it answers from what it has, so a stored key is missed, or a write lands on an empty place.",
    source: "DeCandia et al. 2007 §4.9; Redis Cluster specification, live reconfiguration",
    realWorld:
      "A Redis Cluster node that imports a slot serves it only to clients that say ASKING, whom the old node has sent. libketama (Last.fm, 2007) moves nothing: what a new memcached server lacks is a miss, for the database to answer.",
  },
  {
    id: SAME_VIEW,
    label: "same view",
    eli5: "Each question tells the number of its list of houses. A house with a newer list does not answer, it hands over the new list. Without it, someone with an old list asks at the wrong house, and nobody notices.",
    expert:
      "Each request carries the epoch of the client’s view; a node with a newer one answers “moved” with its view instead of serving. Off: a node that has given a key away answers for it.",
    source: "Karger et al. 1997, views; Redis Cluster specification, MOVED",
    realWorld:
      "Redis Cluster answers MOVED, and clients update their map. A memcached server knows no view: its wiki warns that clients whose lists of servers differ, in entries or order, map keys differently.",
  },
  {
    id: KEEP_UNTIL_RECEIVED,
    label: "keep until received",
    eli5: "The old house sends a copy, and throws its own book away only when the new house has said “it is on my shelf”. Without it, a carrier who gets lost takes the only book along.",
    expert:
      "The old owner deletes its copies when the new one has acknowledged that they are on disk, and sends again until then. Off: it deletes when it sends; a lost message or a crash of the receiver loses the keys.",
    source: "Saltzer, Reed & Clark 1984; Redis documentation, MIGRATE",
    realWorld:
      "Redis MIGRATE deletes a key at its source only after the target has answered OK; after a timeout the key may be at both, but never at neither.",
  },
];

// What a learner may set, and what that does.

function plain(values: readonly string[]) {
  return values.map((value) => ({ value, label: value }));
}

export const parameters: readonly Parameter[] = [
  {
    id: "placement",
    label: "Placement",
    help: "How a key finds its node; turned in a run, it moves whatever belongs elsewhere then.",
    values: [
      {
        value: "ring",
        label: "Hash ring",
        help: "The first node clockwise from the key on a circle.",
      },
      { value: "mod", label: "Mod N", help: "The hash of the key, divided by N: the rest." },
      {
        value: "jump",
        label: "Jump hash",
        help: "Computed from the key and N alone; only the last node can leave cheaply.",
      },
      {
        value: "rendezvous",
        label: "Rendezvous",
        help: "The node whose hash together with the key is highest.",
      },
      {
        value: "bounded",
        label: "Bounded loads",
        help: "The ring, but full nodes are passed by.",
      },
    ],
  },
  {
    id: "virtual",
    label: "Virtual nodes",
    help: "At how many points each node stands on the ring; it counts for the ring and for bounded loads.",
    values: plain(["20", "1", "2", "5", "10", "50", "100", "200"]),
    range: integerRange(1, 500),
  },
  {
    id: "bound",
    label: "Load bound (c)",
    help: "With bounded loads no node has more than c times the mean, rounded up.",
    values: [
      { value: "1.25", label: "1.25 × K/N" },
      { value: "1", label: "1 × K/N" },
      { value: "1.1", label: "1.1 × K/N" },
      { value: "1.5", label: "1.5 × K/N" },
      { value: "2", label: "2 × K/N" },
    ],
    range: { min: "1", max: "4", unit: "× K/N" },
  },
  {
    id: "nodes",
    label: "Nodes (N)",
    help: "How many nodes belong at the start; two more stand by. Chosen before a run starts.",
    values: plain(MEMBERS),
    range: integerRange(1, 16),
    atStart: true,
  },
  {
    id: "keys",
    label: "Keys (K)",
    help: "How many keys are stored. Chosen before a run starts.",
    values: [...plain(KEYS), { value: "1000", label: "1000", costly: true }],
    range: integerRange(1, 1_000),
    atStart: true,
  },
  {
    id: "churn",
    label: "Churn",
    help: "Whether nodes join and leave by themselves, every 3.5 to 7 seconds; without a workload they do not.",
    values: [
      { value: "on", label: "Automatic" },
      { value: "off", label: "Manual" },
    ],
  },
  workloadParameter,
];

/** What the presets’ buttons say, by their ids. */
export const presetTexts = {
  join: {
    label: "Add a node",
    key: "J",
    help: "The first node that stands by joins.",
  },
  leave: {
    label: "Remove the newest node",
    key: "L",
    help: "The node that joined last leaves.",
  },
  early: {
    label: "Read during a handoff",
    key: "A",
    help: "A node joins, and c2 looks up a key that is still on its way there.",
  },
  stale: {
    label: "Stale view",
    key: "S",
    help: "A node joins, c2 does not hear of it, and looks up a key that has moved.",
  },
  lost: {
    label: "Drop a handoff",
    key: "T",
    help: "A node joins, and for three seconds nothing gets through to it from a node that gives it keys.",
  },
  crash: {
    label: "Crash the new owner",
    key: "K",
    help: "A node joins, crashes while keys are on their way to it, and restarts.",
  },
};
