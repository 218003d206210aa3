/** Models the network as an adversary that can only delay messages. It sees every node's state, but can't predict a coin flip. */
import {
  between,
  drawAt,
  MILLISECOND,
  nodeSelectors,
  power,
  type InFlightMessage,
  type Micros,
  type Settings,
  type World,
} from "#sdk";
import { PEER, waitOf, type BenOrMessage, type Peer, type RoundMessage } from "./machine.ts";

/** Every link has this latency, so only the scheduler makes delays differ. */
export const LATENCY = 100 * MILLISECOND;

export const peers = nodeSelectors<Peer>(PEER);

/** How long a delayed message arrives after its receiver has moved on. */
const LATE = 40 * MILLISECOND;
const MAX_RANDOM_DELAY = 100 * MILLISECOND;

/**
 * Returns whether this message has to arrive late to keep the votes split.
 *
 * Against coins, the scheduler hides the majority from every node, so that they all have to flip. Against a fixed
 * fallback, that would make the votes unanimous. Instead, it lets one node see the majority and propose it, and hides
 * that proposal from the minority.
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
  // If more than f votes were missing, the receiver would wait for them.
  if (tooMany > f) return false;
  const proposer = parameters["fallback"] === "coin" ? null : majority[0];
  if (message.type === "Proposal") return sender === proposer && !majority.includes(receiver);
  const hidden = majority.filter((voter) => voter !== receiver).slice(0, tooMany);
  return receiver !== proposer && hidden.includes(sender);
}

/** Returns the longest delay that the scheduler is allowed to add, in µs. */
const limitOf = ({ parameters: { limit } }: Settings): Micros =>
  limit === "none" ? Infinity : Number(limit) * MILLISECOND;

/** Returns how long the hostile scheduler holds a message that it wants to be late, in µs. */
export const hostileDelay = (settings: Settings): Micros =>
  Math.min(waitOf(settings) + LATE, limitOf(settings));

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
    ? hostileDelay(settings)
    : 0;
}

export function scheduler(packet: InFlightMessage, world: World): Micros {
  return Math.min(desiredDelay(packet, world), limitOf(world.settings));
}

/**
 * Returns the probability that n coin flips leave fewer than n − f − ⌊n/2⌋ dissenters. The scheduler then can't hide the
 * majority, so the next round decides.
 */
export function escapeProbability({ n, f }: Pick<Peer, "n" | "f">): number {
  let [ways, sum] = [1, 0];
  for (let dissenters = 0; dissenters < n - f - Math.floor(n / 2); dissenters++) {
    sum += ways;
    ways = (ways * (n - dissenters)) / (dissenters + 1);
  }
  return (2 * sum) / power(2, n);
}
