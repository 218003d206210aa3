/** What lessons on two-phase commit share: their nodes' looks, and what clients may be asked by hand. */
import type { OperationSpec } from "../../kernel/scenario.ts";
import type { NodeRenderer } from "../../sdk/view/view.ts";
import { clientRenderer } from "../client-view.ts";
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
