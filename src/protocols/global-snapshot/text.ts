/** The text that this protocol shows to learners. */
import { plural, integerRange, type LogEvents, type NodeId, type Parameter, type Rule } from "#sdk";
import { FIFO_CHANNELS, inChannels, RECORD_CHANNELS, type Carried, type Part } from "./state.ts";
import type { Whole } from "./collected.ts";

// What banks tell of themselves: to a child, friends who roll marbles to each other through pipes.

interface Transfer {
  readonly number: number;
  readonly amount: number;
}
interface From {
  readonly from: NodeId;
}
type SnapshotData = Pick<Part, "snapshot">;

const source = "Chandy and Lamport 1985";
const marbles = (count: number): string => plural(count, "{n} marble", "{n} marbles");

export const logEvents = {
  paid: (node, { to, amount }: Transfer & { readonly to: NodeId }) => ({
    eli5: `${node} rolls ${marbles(amount)} to ${to}.`,
    expert: `${node} takes ${amount} from its balance and sends it to ${to}.`,
    weight: "detail",
  }),
  credited: (node, { from, amount }: Transfer & From) => ({
    mark: `+${amount}`,
    eli5: `${node} puts ${marbles(amount)} from ${from} into the bag.`,
    expert: `${node} adds ${amount} from ${from} to its balance.`,
    weight: "detail",
  }),
  held: (node, { from, type, number }: Carried & From) => ({
    label: "held back",
    mark: "waits",
    eli5: `Something from ${from} has jumped the queue. ${node} lets it wait.`,
    expert: `${node} holds back ${from}’s ${type} number ${number}: an earlier message is missing.`,
    source,
  }),
  recorded: (node, { snapshot, balance }: SnapshotData & Pick<Part, "balance">) => ({
    label: `records ${balance}`,
    mark: `records ${balance}`,
    cut: true,
    eli5: `${node} counts ${marbles(balance)} in the bag, and rolls a purple ball into each pipe.`,
    expert: `${node} records the balance ${balance} for snapshot ${snapshot}, and sends a marker on each channel.`,
    source,
    weight: "turn",
  }),
  caught: (node, { snapshot, from, amount }: SnapshotData & From & Pick<Transfer, "amount">) => ({
    label: `${amount} in the channel`,
    eli5: `${node} writes down that the pipe from ${from} had ${marbles(amount)} in it.`,
    expert: `${node} records ${amount} in the channel from ${from} for snapshot ${snapshot}.`,
    source,
  }),
  closed: (node, { snapshot, from, coins }: SnapshotData & From & { readonly coins: number }) => ({
    label: `marker from ${from}`,
    eli5: `${from}’s purple ball has come. ${node} stops watching that pipe.`,
    expert: `${node} has ${from}’s marker for snapshot ${snapshot}. It has recorded ${coins} in that channel.`,
    source,
  }),
  finished: (node, part: Part) => ({
    label: `part of snapshot ${part.snapshot} done`,
    eli5: `${node} has a purple ball from every pipe, and is done counting.`,
    expert: `${node} has finished snapshot ${part.snapshot}: balance ${part.balance}, and ${inChannels(part)} in its channels.`,
    source,
  }),
} satisfies LogEvents;

// What each promise is called, and what is said when it is broken.

export const invariantInfo = {
  consistentCut: {
    id: "consistent-cut",
    title: "Consistent cut: no receipt without its sending",
    eli5: "No marble is counted in two bags.",
    source,
  },
  conservation: {
    id: "conservation",
    title: "Each snapshot has all the money",
    eli5: "Bags and pipes together have as many marbles as there are.",
    source,
  },
};

export const verdicts = {
  orphan: (snapshot: number, from: NodeId, to: NodeId, amount: number) => ({
    eli5: `${to} counts marbles that ${from} has counted already.`,
    expert: `Snapshot ${snapshot} has ${to}’s receipt of ${amount} from ${from}, but not its sending.`,
  }),
  wrongSum: ({ snapshot, sum, money }: Pick<Whole, "snapshot" | "sum" | "money">) => ({
    eli5: `The friends have counted ${sum} marbles, but there are ${money}.`,
    expert: `Snapshot ${snapshot} adds up to ${sum} coins instead of ${money}.`,
  }),
};

/** What the inspector’s rows are for, by their names. */
export const help = {
  balance: "The coins that it has now.",
  snapshot: "The last one for which it has recorded its balance.",
  "recorded balance": "The coins that it had then.",
  "recorded in channels":
    "Coins that came after it had recorded, but before their channel’s marker.",
  "awaits markers of": "It still records the channels from these banks.",
  "held back": "Messages that have overtaken an earlier one of their channel, and wait for it.",
};

// What each rule is for, and what history knows it by.

export const rules: readonly Rule[] = [
  {
    id: FIFO_CHANNELS,
    label: "FIFO channels",
    eli5: "In a pipe no marble can pass the purple ball, and the ball can pass no marble.",
    expert:
      "Each channel hands its messages over in the order in which they were sent. Off: a payment that overtakes a marker is counted twice, and one that a marker overtakes is missed.",
    source,
    realWorld:
      "Apache Flink keeps it for aligned checkpoints: barriers never overtake records. Since Flink 1.11 they may, in unaligned checkpoints, but then the overtaken records are stored.",
  },
  {
    id: RECORD_CHANNELS,
    label: "record channels",
    eli5: "Marbles that are still rolling count, too.",
    expert:
      "A bank records the payments that come after it has recorded its balance and before their channel’s marker. Off: money that crosses the cut is in no part of the snapshot.",
    source,
    realWorld:
      "Apache Flink’s unaligned checkpoints store the records that are on their way. Its aligned checkpoints need not: an operator waits until the barrier has come on all its inputs.",
  },
];

// What a learner may set, and what that does.

export const parameters: readonly Parameter[] = [
  {
    id: "banks",
    label: "Banks",
    help: "How many there are. Each begins with 100 coins.",
    atStart: true,
    values: ["3", "2", "5"].map((value) => ({ value, label: value })),
    range: integerRange(2, 9),
  },
  {
    id: "workload",
    label: "Payments per second",
    help: "How often each bank pays another, on average. Unless it is off, p starts a snapshot every two seconds.",
    values: [
      ...["1", "0.2", "2", "4"].map((value) => ({ value, label: value })),
      { value: "off", label: "Off", help: "Only when you fire a bank’s timer." },
    ],
    range: { min: "0.1", max: "10", unit: "per second" },
  },
];
