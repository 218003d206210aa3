/**
 * The ways in which a replica can lie. It runs the normal code, and its outgoing messages are replaced. It can sign
 * anything, but only with its own key, so each lie signs as `from`.
 */
import type { ByzantineBehavior, Message, NodeId, Topic } from "#sdk";
import { KEY } from "./client.ts";
import {
  prePrepareOf,
  signRequest,
  signViewChange,
  voteOf,
  type Assignment,
  type PbftMessage,
} from "./messages.ts";
import { REPLICA } from "./state.ts";

/** A value that no client has written. */
export const MADE_UP = "Atlantis";

type Lie = (message: PbftMessage, from: NodeId) => Message;

/**
 * Changes every assignment in a pre-prepare, view-change, or new-view message, which invalidates others' signatures.
 */
function reassigning(change: <A extends Assignment>(assignment: A, from: NodeId) => A): Lie {
  return (message, from) => {
    if (message.type === "PrePrepare") return prePrepareOf(from, change(message, from));
    if (message.type === "ViewChange")
      return signViewChange(from, {
        ...message,
        prepared: message.prepared.map((certificate) => change(certificate, from)),
      });
    if (message.type !== "NewView") return message;
    const prePrepares = message.prePrepares.map((prePrepare) =>
      prePrepareOf(from, change(prePrepare, from)),
    );
    return { ...message, prePrepares };
  };
}

/** Swaps sequence numbers in pairs: 1 with 2, 3 with 4, and so on. */
const swapped = <A extends { readonly seq: number }>(assignment: A): A => ({
  ...assignment,
  seq: assignment.seq + (assignment.seq % 2 === 1 ? 1 : -1),
});

const swap: Lie = (message, from) =>
  message.type === "Prepare" || message.type === "Commit"
    ? voteOf(from, swapped(message))
    : reassigning(swapped)(message, from);

const forgeRequests = reassigning((assignment, from) => ({
  ...assignment,
  request:
    assignment.request &&
    signRequest(from, {
      ...assignment.request,
      operation: { f: "write", key: KEY, value: MADE_UP },
    }),
}));

const forge: Lie = (message, from) => {
  if (message.type === "Reply") return { ...message, result: MADE_UP };
  if (message.type !== "State") return forgeRequests(message, from);
  const { stable } = message;
  return { ...message, stable: { ...stable, service: { ...stable.service, value: MADE_UP } } };
};

const hide: Lie = (message, from) =>
  message.type === "ViewChange" ? signViewChange(from, { ...message, prepared: [] }) : message;

const rewriteWith =
  (lie: Lie): ByzantineBehavior["says"] =>
  (message, { from }) =>
    lie(message as PbftMessage, from);

export const byzantineBehaviors: readonly ByzantineBehavior[] = [
  {
    id: "equivocates",
    label: "equivocates",
    help: "Swaps pairs of sequence numbers in its messages to every other replica, and hides its certificates in a view change.",
    kinds: [REPLICA],
    says(message, way) {
      if (message.type === "ViewChange") return rewriteWith(hide)(message, way);
      return Number(way.to.slice(1)) % 2 === 1 ? rewriteWith(swap)(message, way) : message;
    },
  },
  {
    id: "forges",
    label: "makes things up",
    help: `Puts “${MADE_UP}” into requests, certificates, states, and replies, and signs with its own key.`,
    kinds: [REPLICA],
    says: rewriteWith(forge),
  },
  {
    id: "silent",
    label: "says nothing",
    help: "To the other replicas, this looks like a crash.",
    kinds: [REPLICA],
    says: () => null,
  },
];

const claim = (id: string, label: string, lie: Lie) => ({ id, label, says: rewriteWith(lie) });
const SWAPPED = claim("swapped", "the reverse", swap);
const FORGED = claim("forged", `“${MADE_UP}”`, forge);

function topic(
  id: string,
  label: string,
  types: readonly PbftMessage["type"][],
  claims: Topic["claims"],
): Topic {
  const to = types.includes("Reply") ? "client" : REPLICA;
  const covers = ({ type }: Message): boolean => types.some((listed) => listed === type);
  return { id, label, from: REPLICA, to, covers, claims };
}

export const topics: readonly Topic[] = [
  topic("pre-prepare", "the order of the requests", ["PrePrepare"], [SWAPPED, FORGED]),
  topic("votes", "its prepares and commits", ["Prepare", "Commit"], [SWAPPED]),
  topic(
    "view-change",
    "its certificates",
    ["ViewChange", "NewView"],
    [claim("hidden", "“I have none”", hide), SWAPPED, FORGED],
  ),
  topic("state", "its stable checkpoint", ["State"], [FORGED]),
  topic("reply", "its replies", ["Reply"], [FORGED]),
];
