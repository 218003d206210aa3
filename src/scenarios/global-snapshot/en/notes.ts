/** What banks tell of themselves: to a child, friends who roll marbles to each other through pipes. */
import type { NodeId } from "../../../kernel/behavior.ts";
import type { LogEvents } from "../../../protocols/notes.ts";
import { plural } from "../../../text/plural.ts";
import { inChannels, type Carried, type Part } from "../state.ts";

interface Transfer {
  readonly number: number;
  readonly amount: number;
}
interface From {
  readonly from: NodeId;
}
type Of = Pick<Part, "snapshot">;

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
  recorded: (node, { snapshot, balance }: Of & Pick<Part, "balance">) => ({
    label: `records ${balance}`,
    mark: `records ${balance}`,
    cut: true,
    eli5: `${node} counts ${marbles(balance)} in the bag, and rolls a purple ball into each pipe.`,
    expert: `${node} records the balance ${balance} for snapshot ${snapshot}, and sends a marker on each channel.`,
    source,
    weight: "turn",
  }),
  caught: (node, { snapshot, from, amount }: Of & From & Pick<Transfer, "amount">) => ({
    label: `${amount} in the channel`,
    eli5: `${node} writes down that the pipe from ${from} had ${marbles(amount)} in it.`,
    expert: `${node} records ${amount} in the channel from ${from} for snapshot ${snapshot}.`,
    source,
  }),
  closed: (node, { snapshot, from, coins }: Of & From & { readonly coins: number }) => ({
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
