/** Close-ups of the primary's proposals, of the backups' evidence, of a client's replies, and of a checkpoint. */
import {
  defineChecks,
  formatValue,
  figureMetric,
  nodeSelectors,
  valueColor,
  type Card,
  type Cards,
  type Illustration,
  type NodeId,
  type World,
} from "#sdk";
import { banksIn, type Bank } from "./banks.ts";
import type { Client } from "./client.ts";
import { digestOf, nameOf, type PbftMessage, type Reply } from "./messages.ts";
import { replicas } from "./selectors.ts";
import { CHECKPOINT_PERIOD } from "./state.ts";
import type { logEvents } from "./text.ts";

const chip = (text: string) => ({ text, epoch: valueColor(text) });

/** Opens the pre-prepares that are on their way from the first replica to each of the others. */
export const envelopes = figureMetric("envelopes", (world) => {
  const [primary, ...backups] = replicas.names(world);
  const cards = backups.map((id): Card => {
    const tokens = [...world.packets.values()]
      .filter(({ to }) => world.nodes[to]!.spec.id === id)
      .map(({ message }) => message as PbftMessage)
      .filter((message) => message.type === "PrePrepare")
      .toSorted((a, b) => a.seq - b.seq)
      .map(({ seq, request }) => {
        const place = nameOf(digestOf(request));
        return { ...chip(place), text: `#${seq} ${place}` };
      });
    const title = `To ${id}`;
    return tokens.length > 0
      ? { title, emblem: "envelope", tokens, tokensPerLine: 1 }
      : { title, value: "?", state: "open" };
  });
  return { type: "cards", title: `Inside ${primary}’s envelopes`, rows: [{ cards }] };
});

/** Shows what each of the first primary's backups can prove about #1. */
export const evidence = figureMetric("evidence", (world) => {
  const cards = replicas
    .all(world)
    .slice(1)
    .map((node): Card => {
      const { log, prepared } = replicas.contextOrDisk(node);
      const [title, certificate, slot] = [node.spec.id, prepared?.[1], log?.[1]];
      if (certificate) {
        const tokens = [chip(nameOf(digestOf(certificate.request)))];
        return { title, emblem: "ticket", tokens, stamp: "has proof", severity: "warning" };
      }
      return slot
        ? { title, emblem: "envelope", tokens: [chip(nameOf(slot.digest))], stamp: "no proof" }
        : { title, value: "?", state: "open" };
    });
  return { type: "cards", title: "Who knows what about #1?", rows: [{ cards }] };
});

const clients = nodeSelectors<Client>("client");

/** The latest reply that reached each client from each replica, even if the client no longer needed it. */
type Delivered = Readonly<Record<NodeId, Readonly<Record<NodeId, Reply>>>>;

function repliesIn(delivered: Delivered, world: World): Cards | null {
  const client = clients.getContext(clients.one(world));
  if (!client) return null;
  const { id, results, last } = client;
  const accepted =
    world.node(id).stateName !== "busy" && last?.operation.f === "read"
      ? formatValue(last.value)
      : null;
  const cards = client.replicas.map((title): Card => {
    const reply = delivered[id]?.[title];
    const isLate = !(title in results);
    if (isLate && reply?.op !== client.op) return { title, value: "?", state: "open" };
    const text = formatValue(isLate ? reply?.result : results[title]);
    const verdict: Card =
      text === accepted && !isLate
        ? { severity: "good", stamp: "believed" }
        : { state: "idle", stamp: isLate ? "too late" : "alone" };
    return {
      title,
      emblem: "envelope",
      epoch: valueColor(text),
      tokens: [chip(text)],
      ...(accepted !== null && verdict),
    };
  });
  return { type: "cards", title: `Replies to ${id}`, rows: [{ cards }] };
}

/** Shows each replica's reply to the first client, and marks the replies that the client accepted. */
export const replies = defineChecks().defineMetric<Delivered>({
  id: "replies",
  current: true,
  start: () => ({}),
  on: {
    deliver(delivered, { node, peer, data }) {
      const message = data.message as PbftMessage;
      return message.type === "Reply"
        ? { ...delivered, [node!]: { ...delivered[node!], [peer!]: message } }
        : delivered;
    },
  },
  // A figure is redrawn only when its metric's state changes, and any step can start a request.
  step: (delivered) => ({ ...delivered }),
  read: () => [],
  figure: repliesIn,
});

export interface Answers {
  readonly client: NodeId;
  readonly banks: readonly Bank[];
  /** The replies to the client's read, in the order in which they arrived. */
  readonly replies: readonly { readonly from: NodeId; readonly place: string }[];
  readonly believed: string | null;
}

/** Sorts the replies to the first client's read by the city that they name. */
export const piles = figureMetric("piles", (world): Illustration<Answers> => {
  const node = clients.one(world);
  const { operation, results = {}, last } = clients.getContext(node) ?? {};
  const isRead = operation?.f === "read";
  return {
    type: "illustration",
    name: "pbft/answers",
    title: "Which answer can c1 believe?",
    facts: {
      client: node.spec.id,
      banks: banksIn(world, false).facts.banks,
      replies: Object.entries(isRead ? results : {}).map(([from, result]) => ({
        from,
        place: formatValue(result),
      })),
      believed: isRead && last?.operation.f === "read" ? formatValue(last.value) : null,
    },
  };
});

interface Shipment {
  readonly seq: number;
  readonly place: string;
}

export interface Ledger {
  readonly id: NodeId;
  readonly banks: readonly Bank[];
  /** The requests up to the first checkpoint, including the ones that the replica has since forgotten. */
  readonly entries: readonly Shipment[];
  readonly checkpoint: { readonly place: string; readonly signers: readonly NodeId[] } | null;
  readonly isStable: boolean;
}

const KEEPER = "r1";

/** Shows the second replica's executed requests, and the signed checkpoint that replaces them. */
export const ledger = defineChecks<typeof logEvents>().defineMetric<readonly Shipment[]>({
  id: "ledger",
  current: true,
  start: () => [],
  on: {
    log: {
      executed: (entries, { seq, request }, { node }) =>
        node === KEEPER && seq <= CHECKPOINT_PERIOD
          ? [...entries, { seq, place: request }]
          : entries,
    },
  },
  // A figure is redrawn only when its metric's state changes, and any step can add a signature.
  step: (entries) => [...entries],
  read: () => [],
  figure(entries, world): Illustration<Ledger> {
    const node = world.node(KEEPER);
    const { stable, checkpoints } = replicas.contextOrDisk(node);
    const proven = stable && stable.seq > 0 ? stable : null;
    const service = proven?.service ?? checkpoints?.[CHECKPOINT_PERIOD];
    const votes =
      proven?.signatures ?? replicas.getContext(node)?.checkpointVotes[CHECKPOINT_PERIOD];
    const signers = [KEEPER, ...Object.keys(votes ?? {}).filter((id) => id !== KEEPER)];
    return {
      type: "illustration",
      name: "pbft/ledger",
      title: `When can ${KEEPER} forget its log?`,
      facts: {
        id: KEEPER,
        banks: banksIn(world, false).facts.banks,
        entries,
        checkpoint: service ? { place: formatValue(service.value), signers } : null,
        isStable: proven !== null,
      },
    };
  },
});
