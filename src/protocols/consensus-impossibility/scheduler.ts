/** The network as an adversary. It sees every node’s memory, but no coin before it is tossed. It only makes messages late. */
import {
  between,
  drawAt,
  MILLISECOND,
  nodeSelectors,
  type InFlightMessage,
  type Micros,
  type World,
} from "#sdk";
import { PEER, waitOf, type BenOrMessage, type Peer, type RoundMessage } from "./machine.ts";

export const peers = nodeSelectors<Peer>(PEER);

/** So long after its receiver has gone on, a message that was held back arrives. */
const LATE = 40 * MILLISECOND;
const MAX_RANDOM_DELAY = 100 * MILLISECOND;

/**
 * Whether the receiver must not hear this in time, so that the votes stay split.
 *
 * Against coins it hides the majority from everybody, so that all must toss. Against a fixed value that would not do: all would take
 * it. So one node sees the majority and proposes it, and the minority does not hear that proposal.
 */
function shouldDelay(
  message: RoundMessage,
  sender: Peer,
  receiver: Peer,
  all: readonly Peer[],
): boolean {
  const { n, f, parameters } = receiver;
  const inRound = all.filter(
    ({ instance, round }) => instance === message.instance && round === message.round,
  );
  const majority = ([0, 1] as const)
    .map((bit) => inRound.filter(({ value }) => value === bit))
    .find((voters) => 2 * voters.length > n);
  if (!majority || parameters["fallback"] === String(majority[0]!.value)) return false;
  const tooMany = majority.length - Math.floor(n / 2);
  // The receiver would simply wait for more than f missing votes.
  if (tooMany > f) return false;
  const proposer = parameters["fallback"] === "coin" ? null : majority[0];
  if (message.type === "Proposal") return sender === proposer && !majority.includes(receiver);
  const hidden = majority.filter((voter) => voter !== receiver).slice(0, tooMany);
  return receiver !== proposer && hidden.includes(sender);
}

function desiredDelay(packet: InFlightMessage, world: World): Micros {
  const { nodes, settings } = world;
  const { scheduler } = settings.parameters;
  if (scheduler === "random")
    return between(
      drawAt(nodes[packet.to]!.stream, world.time, -1 - packet.from),
      0,
      MAX_RANDOM_DELAY,
    );
  const message = packet.message as BenOrMessage;
  if (scheduler !== "hostile" || message.type === "Decided") return 0;
  const [sender, receiver] = [
    peers.getContext(nodes[packet.from]!),
    peers.getContext(nodes[packet.to]!),
  ];
  const all = nodes.flatMap((node) => peers.getContext(node) ?? []);
  return sender && receiver && shouldDelay(message, sender, receiver, all)
    ? waitOf(settings) + LATE
    : 0;
}

export function scheduler(packet: InFlightMessage, world: World): Micros {
  const { limit } = world.settings.parameters;
  return Math.min(
    desiredDelay(packet, world),
    limit === "none" ? Infinity : Number(limit) * MILLISECOND,
  );
}

/**
 * The chance that n coins leave so few dissenters that the scheduler cannot hide the majority: fewer than n − f − ⌊n/2⌋. The round
 * after such a toss decides.
 */
export function escapeProbability({ n, f }: Pick<Peer, "n" | "f">): number {
  let [ways, sum] = [1, 0];
  for (let dissenters = 0; dissenters < n - f - Math.floor(n / 2); dissenters++) {
    sum += ways;
    ways = (ways * (n - dissenters)) / (dissenters + 1);
  }
  return (2 * sum) / 2 ** n;
}
