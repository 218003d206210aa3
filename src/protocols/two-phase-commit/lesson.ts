/** What lessons on two-phase commit share: their nodes' looks, and what clients may be asked by hand. */
import {
  clientRenderer,
  integerRange,
  type NodeRenderer,
  type OperationSpec,
  type NodeId,
  type Parameter,
  type Position,
} from "#sdk";
import { coordinatorRenderer, message, participantRenderer } from "./view.ts";

export const commitRenderers: Readonly<Record<string, NodeRenderer>> = {
  coordinator: coordinatorRenderer,
  participant: participantRenderer,
  client: clientRenderer(message),
};

export const bookingOperations: readonly OperationSpec[] = [
  { f: "book", label: "book", arguments: ["key"] },
  { f: "cancel", label: "cancel", arguments: ["key"] },
  { f: "read", label: "look at one participant", arguments: ["key"] },
];

/** What each participant sells. A lesson can have as many participants as there are goods. */
export const GOODS = [
  "rooms",
  "cakes",
  "bands",
  "tents",
  "clowns",
  "buses",
  "games",
  "cooks",
  "boats",
];

export const participantsParameter: Parameter = {
  id: "participants",
  label: "Participants",
  help: "How many databases take part in each transaction.",
  atStart: true,
  values: ["3", "5"].map((value) => ({ value, label: value })),
  range: integerRange(2, GOODS.length),
};

/** Places p1, p2, and so on from left to right, on an arc below the coordinator. */
export function participantArc(count: number): Readonly<Record<NodeId, Position>> {
  const round = (share: number): number => Math.round(1_000 * share) / 1_000;
  const width = Math.min(0.42, 0.11 * count);
  return Object.fromEntries(
    Array.from({ length: count }, (_, i) => {
      const angle = (Math.PI * (i + 0.5)) / count;
      const x = round(0.5 - width * Math.cos(angle));
      return [`p${i + 1}`, { x, y: round(0.32 + 0.48 * Math.sin(angle)) }];
    }),
  );
}
