/** What lessons on two-phase commit share: their nodes' looks, and what clients may be asked by hand. */
import { clientRenderer, type NodeRenderer, type OperationSpec } from "#sdk";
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
