/** What lessons on two-phase commit share: their nodes' looks, and what clients may be asked by hand. */
import type { OperationSpec } from "../../kernel/scenario.ts";
import type { Presenter } from "../../sdk/view/view.ts";
import { clientPresenter } from "../client-view.ts";
import { coordinatorPresenter, message, participantPresenter } from "./view.ts";

export const commitPresenters: Readonly<Record<string, Presenter>> = {
  coordinator: coordinatorPresenter,
  participant: participantPresenter,
  client: clientPresenter(message),
};

export const bookingOperations: readonly OperationSpec[] = [
  { f: "book", label: "book", arguments: ["key"] },
  { f: "cancel", label: "cancel", arguments: ["key"] },
  { f: "read", label: "look at one participant", arguments: ["key"] },
];
