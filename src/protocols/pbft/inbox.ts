/** Collects the facts for the picture of the view-change messages that the second primary has to check. */
import { defineChecks, type Illustration, type Message, type NodeId } from "#sdk";
import {
  assignmentText,
  digestOf,
  nameOf,
  sign,
  type Certificate,
  type PbftMessage,
} from "./messages.ts";
import { replicas } from "./selectors.ts";

export interface Evidence {
  readonly from: NodeId;
  /** The request that the sender's certificate gives as #1, or null if it has none. */
  readonly request: string | null;
  /** The sequence number that the certificate's signers really gave that request, if the message has it. */
  readonly signedAs: number | null;
}

export interface Inbox {
  readonly id: NodeId;
  readonly senders: readonly NodeId[];
  readonly arrived: readonly Evidence[];
  readonly flying: readonly Evidence[];
}

const HEIR = "r1";

const isSignedAs = ({ view, request, signatures }: Certificate, seq: number): boolean =>
  Object.entries(signatures).every(
    ([signer, signature]) =>
      signature === sign(signer, assignmentText(view, seq, digestOf(request))),
  );

function evidenceIn(from: NodeId, sent: Message): Evidence[] {
  const message = sent as PbftMessage;
  if (message.type !== "ViewChange") return [];
  const first = message.prepared.find(({ seq }) => seq === 1);
  return [
    {
      from,
      request: first ? nameOf(digestOf(first.request)) : null,
      signedAs: (first && message.prepared.find(({ seq }) => isSignedAs(first, seq))?.seq) ?? null,
    },
  ];
}

export const inbox = defineChecks().defineMetric<readonly Evidence[]>({
  id: "inbox",
  current: true,
  start: () => [],
  on: {
    deliver: (arrived, { node, peer, data }) =>
      node === HEIR && !arrived.some(({ from }) => from === peer)
        ? [...arrived, ...evidenceIn(peer!, data.message)]
        : arrived,
  },
  // A figure is redrawn only when its metric's state changes, and any step can send a message.
  step: (arrived) => [...arrived],
  read: () => [],
  figure: (arrived, world): Illustration<Inbox> => ({
    type: "illustration",
    name: "pbft/inbox",
    title: "What do the view-change messages prove?",
    facts: {
      id: HEIR,
      senders: replicas
        .names(world)
        .filter((id) => id !== HEIR)
        .slice(0, 3),
      arrived,
      flying: [...world.packets.values()]
        .filter(({ to }) => world.nodes[to]!.spec.id === HEIR)
        .flatMap(({ from, message }) => evidenceIn(world.nodes[from]!.spec.id, message)),
    },
  }),
});
