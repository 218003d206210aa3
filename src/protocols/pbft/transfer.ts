/** Collects the facts for the picture of the checkpoints that a latecomer is offered. */
import { defineChecks, formatValue, type Illustration, type Message, type NodeId } from "#sdk";
import { stateDigest, type PbftMessage } from "./messages.ts";
import { replicas } from "./selectors.ts";

interface Offer {
  readonly from: NodeId;
  readonly place: string;
  readonly digest: number;
}

export interface Transfer {
  readonly id: NodeId;
  readonly offers: readonly Offer[];
  /** The digest of a correct replica's stable checkpoint, and how many replicas signed it. */
  readonly signed: { readonly digest: number; readonly signers: number } | null;
  /** Where the latecomer's gold is. */
  readonly gold: string | null;
}

const LATECOMER = "r3";
/** The picture has room for this many offers. */
const SHOWN = 3;

function withOffer(offers: readonly Offer[], from: NodeId, sent: Message): readonly Offer[] {
  const message = sent as PbftMessage;
  if (
    message.type !== "State" ||
    offers.length === SHOWN ||
    offers.some((one) => one.from === from)
  )
    return offers;
  const { service } = message.stable;
  return [...offers, { from, place: formatValue(service.value), digest: stateDigest(service) }];
}

export const transfer = defineChecks().defineMetric<readonly Offer[]>({
  id: "transfer",
  current: true,
  start: () => [],
  on: {
    deliver: (offers, { node, peer, data }) =>
      node === LATECOMER ? withOffer(offers, peer!, data.message) : offers,
  },
  // A figure is redrawn only when its metric's state changes, and any step can send an offer.
  step: (offers) => [...offers],
  read: () => [],
  figure(received, world): Illustration<Transfer> {
    const offers = [...world.packets.values()]
      .filter(({ to }) => world.nodes[to]!.spec.id === LATECOMER)
      .reduce(
        (all, { from, message }) => withOffer(all, world.nodes[from]!.spec.id, message),
        received,
      )
      .toSorted((a, b) => (a.from < b.from ? -1 : 1));
    const correct = replicas.all(world).find(({ traitor }) => traitor === null);
    const stable = correct && replicas.contextOrDisk(correct).stable;
    const value = replicas.contextOrDisk(world.node(LATECOMER)).service?.value;
    return {
      type: "illustration",
      name: "pbft/crates",
      title: "Which checkpoint is real?",
      facts: {
        id: LATECOMER,
        offers,
        signed: stable
          ? { digest: stateDigest(stable.service), signers: Object.keys(stable.signatures).length }
          : null,
        gold: value ? formatValue(value) : null,
      },
    };
  },
});
