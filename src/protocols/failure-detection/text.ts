/** The text that this protocol shows to learners. */
import {
  formatSpan,
  integerRange,
  type LogEvents,
  type Micros,
  type NodeId,
  type Parameter,
  type Rule,
} from "#sdk";
import { TRUST_AGAIN, WATCH_FROM_START } from "./machine.ts";

// What nodes tell of themselves. For a child, friends in bed knock on the wall to show that they are still awake.

export const CHANDRA_TOUEG = "Chandra & Toueg 1996";

type Silence = Readonly<{ peer: NodeId; silence: Micros }>;

export const logEvents = {
  started: (node) => ({
    eli5: `${node} is awake and listens.`,
    expert: `${node} starts and trusts all its peers.`,
    weight: "detail",
  }),
  sent: (node) => ({
    eli5: `${node} knocks: “I am still awake.”`,
    expert: `${node} sends a heartbeat to each peer.`,
    weight: "detail",
  }),
  suspected: (node, { peer, silence }: Silence) => ({
    eli5: `${node} hears no knock and thinks that ${peer} is asleep.`,
    expert: `${node} suspects ${peer} after ${formatSpan(silence)} of silence.`,
    source: CHANDRA_TOUEG,
    weight: "turn",
  }),
  trusted: (node, { peer, silence }: Silence) => ({
    eli5: `${node} hears a knock: ${peer} is awake!`,
    expert: `${node} trusts ${peer} again: a heartbeat has arrived after ${formatSpan(silence)}.`,
    source: CHANDRA_TOUEG,
  }),
} satisfies LogEvents;

// The detector's two rules, and who keeps them.

export const rules: readonly Rule[] = [
  {
    id: WATCH_FROM_START,
    label: "watch from the start",
    eli5: "You start counting as soon as you lie down. Without it you never notice a friend who fell asleep before the first knock.",
    expert:
      "A starting node starts a timeout for every peer. Off: only a heartbeat starts it, so a peer that crashes before its first one is never suspected.",
    source: CHANDRA_TOUEG,
    realWorld:
      "Akka Cluster has the setting expected-response-after for this: it starts failure detection even if no heartbeat has arrived.",
  },
  {
    id: TRUST_AGAIN,
    label: "trust again",
    eli5: "When you hear a knock, you change your mind. Without it one mistake lasts all night.",
    expert:
      "A heartbeat from a suspected peer ends the suspicion. Off: every false alarm is final.",
    source: CHANDRA_TOUEG,
    realWorld:
      "Akka Cluster marks an unreachable node as reachable again when all nodes that monitor it hear from it again.",
  },
];

// What a learner may set: when a silent node is suspected, and how many nodes there are.

export const parameters: readonly Parameter[] = [
  {
    id: "detector",
    label: "Timeout",
    help: "How long a node may be silent before it is suspected. Heartbeats are sent once a second.",
    values: [
      { value: "3.5s", label: "3.5 s", help: "Three heartbeats missed in a row." },
      { value: "2.5s", label: "2.5 s", help: "Two heartbeats missed in a row." },
      { value: "1.5s", label: "1.5 s", help: "One heartbeat missed." },
      {
        value: "growing",
        label: "Growing",
        help: "1.5 s, and 1 s more for each suspicion that was withdrawn.",
      },
      { value: "phi-1", label: "Phi 1", help: "The mean gap plus 1.3 standard deviations." },
      { value: "phi-3", label: "Phi 3", help: "The mean gap plus 3.1 standard deviations." },
      { value: "phi-8", label: "Phi 8", help: "The mean gap plus 5.6 standard deviations." },
      { value: "phi-20", label: "Phi 20", help: "The mean gap plus 9.3 standard deviations." },
      { value: "phi", label: "Custom phi", help: "Phi accrual with the threshold that you set." },
    ],
    range: { min: "500ms", max: "30s" },
  },
  {
    id: "nodes",
    label: "Nodes",
    help: "How many nodes there are. Each watches all the others.",
    atStart: true,
    values: [
      ...["3", "2", "10"].map((value) => ({ value, label: value })),
      {
        value: "100",
        label: "100",
        help: "9,900 heartbeats a second: this needs a fast computer.",
        costly: true,
      },
    ],
    range: integerRange(2, 100),
  },
  {
    id: "phi",
    label: "Custom phi threshold",
    help: "With “Custom phi,” a node is suspected when the chance of so long a silence falls to 10 to the power of minus this number.",
    values: ["5", "2", "12"].map((value) => ({ value, label: value })),
    range: { min: "0.5", max: "30" },
    excludeFromSearch: true,
  },
];
