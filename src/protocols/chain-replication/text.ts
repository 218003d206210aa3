/** The text that this protocol shows to learners. */
import {
  formatValue,
  plural,
  workloadParameter,
  integerRange,
  type LogEvents,
  type NodeId,
  type Parameter,
  type Rule,
} from "#sdk";
import type { Update } from "./replica.ts";
import { LEASED, READ_AT_TAIL, RESEND } from "./messages.ts";

// What servers and master tell of themselves. For a child, friends in a row pass a note along, and a teacher decides the row.

export const PAPER = "van Renesse & Schneider 2004, §3";
export const LEASES = "Gray & Cheriton 1989";

export const logEvents = {
  stored: (server, { seq, key, value }: Update) => ({
    eli5: `${server} copies ${formatValue(value)} from the note.`,
    expert: `${server} stores update ${seq}: ${key} = ${formatValue(value)}.`,
    mark: formatValue(value),
    weight: "detail",
  }),
  committed: (tail, { seq, key, value }: Update) => ({
    eli5: `${tail} is the last in the row, so everybody has ${formatValue(value)} now.`,
    expert: `The tail ${tail} commits update ${seq}: ${key} = ${formatValue(value)}.`,
    source: PAPER,
  }),
  resent: (server, { to, count }: { to: NodeId; count: number }) => ({
    eli5: `${server} is not sure that ${to} has every note, and passes them on again.`,
    expert: `${server} sends its Sent list to ${to}: ${plural(count, "{n} update", "{n} updates")}.`,
    source: PAPER,
  }),
  "lease-over": (server) => ({
    eli5: `${server} has not heard from the teacher for a while, and stops answering questions.`,
    expert: `The lease of ${server} has ended. It may answer no reads until it has a new one.`,
    source: LEASES,
  }),
  removed: (_, { servers }: { servers: readonly NodeId[] }) => ({
    eli5: `The teacher takes ${servers.join(" and ")} out of the row.`,
    expert: `After 3 s without a heartbeat, the master removes ${servers.join(" and ")} from the chain.`,
    source: PAPER,
    weight: "turn",
  }),
  added: (_, { server }: { server: NodeId }) => ({
    eli5: `The teacher puts ${server} at the end of the row.`,
    expert: `The master extends the chain with ${server}.`,
    source: PAPER,
    weight: "turn",
  }),
  joined: (server, { from }: { from: NodeId }) => ({
    eli5: `${server} has copied the whole notebook of ${from}.`,
    expert: `${server} replaces its replica with a copy from ${from} and starts serving.`,
    source: PAPER,
  }),
} satisfies LogEvents;

// What the chain's own promise is called, and what is said when it breaks.

export const invariantInfo = {
  id: "update-propagation",
  title: "Update propagation",
  eli5: "A server may be behind its predecessor, but it never skips an update.",
  source: PAPER,
};

export const diverged = (
  server: NodeId,
  predecessor: NodeId,
  seq: number,
  key: string,
  has: unknown,
  due: unknown,
) => ({
  eli5: `${server} has missed a note: for ${key} it has ${formatValue(has)}, and should have ${formatValue(due)}.`,
  expert: `After update ${seq}, ${key} is ${formatValue(due)} at ${predecessor} but ${formatValue(has)} at its successor ${server}.`,
});

/** What the inspector’s rows are for, by their names. */
export const help = {
  epoch: "The number of the chain. Servers ignore each other’s messages from other epochs.",
  chain: "The servers from head to tail, as far as this node knows.",
  committed: "The number of the last update that the tail is known to have.",
  Sent: "Updates that it has passed on and that the tail has not acknowledged yet.",
  joining: "The new tail. It has not reported its copy yet.",
};

// The rules of the chain, and who keeps them.

export const rules: readonly Rule[] = [
  {
    id: READ_AT_TAIL,
    label: "read at the tail",
    eli5: "Only what the last in the row has may be told. Otherwise you can hear the new answer first and the old one later.",
    expert:
      "A read returns only what the tail has. Off: any server answers with its newest value, committed or not.",
    source: PAPER,
    realWorld:
      "The paper of 2004 measures a variant that reads anywhere, and calls it weak-chain. CRAQ (2009) reads anywhere too, but asks the tail about keys that are being written.",
  },
  {
    id: RESEND,
    label: "send Sent again",
    eli5: "Everybody keeps a note until the last in the row has it, and passes it on again if needed. Otherwise a lost note leaves a gap.",
    expert:
      "A server sends unacknowledged updates again, and its successor accepts no gap. Off: each update is sent once, and the successor takes whatever comes next.",
    source: PAPER,
    realWorld:
      "van Renesse and Schneider (2004) need the Sent list for one case of failure: that of a server in the middle.",
  },
  {
    id: LEASED,
    label: "read only with a lease",
    eli5: "A child who has not heard from the teacher for a while stops answering. The row may have gone on without that child.",
    expert:
      "A server answers reads only while its lease from the master runs. Off: a tail that was cut off and removed keeps serving old values.",
    source: LEASES,
    realWorld:
      "The paper assumes that the master is never wrong about a failure. In DeepSeek’s 3FS, a service exits after half of the manager’s timeout without contact.",
  },
];

// What a learner may set: where reads go, the length of the chain, and the load.

const plain = (...values: string[]) => values.map((value) => ({ value, label: value }));

export const parameters: readonly Parameter[] = [
  {
    id: "reads",
    label: "Reads",
    help: "Which servers answer reads.",
    values: [
      { value: "tail", label: "Tail only" },
      {
        value: "apportioned",
        label: "Any server (CRAQ)",
        help: "Any server answers. While a write of the key is under way, it asks the tail first.",
      },
    ],
  },
  {
    id: "replicas",
    label: "Replicas",
    help: "How long the chain is.",
    values: [...plain("3", "5"), { value: "10", label: "10", costly: true }],
    range: integerRange(2, 12),
    atStart: true,
  },
  {
    id: "load",
    label: "Read load",
    help: "How many reads of x a web server sends per second. On means 12,000, and one server can answer 1,000.",
    values: [
      { value: "off", label: "Off" },
      { value: "on", label: "On", costly: true },
    ],
    range: integerRange(500, 20_000, "per second"),
    atStart: true,
  },
  workloadParameter,
];
