/** Collects the facts for the picture of the evidence from which a new primary starts its view. */
import { defineChecks, figureMetric, type Illustration, type NodeId } from "#sdk";
import {
  digestOf,
  nameOf,
  type Assignment,
  type NewView,
  type PbftMessage,
  type ViewChange,
} from "./messages.ts";
import { replicas } from "./selectors.ts";
import { isChanging, quorumOf } from "./state.ts";
import type { logEvents } from "./text.ts";
import { ownViewChange } from "./view-change.ts";

export interface Desk {
  readonly id: NodeId;
  readonly needs: number;
  /** The view-change messages that the replica has, each with its certificate for #1. */
  readonly changes: readonly {
    readonly from: NodeId;
    readonly certificate: { readonly request: string; readonly view: number } | null;
  }[];
  /** What the new view keeps as #1. It's null until that view has begun. */
  readonly outcome: { readonly kept: string | null } | null;
  /** If it's set, the picture shows this backup checking the new primary's message. */
  readonly audit?: { readonly by: NodeId; readonly isRefused: boolean; readonly isLiar: boolean };
}

function firstOf(all: readonly Assignment[]) {
  const first = all.find(({ seq }) => seq === 1);
  return first ? { request: nameOf(digestOf(first.request)), view: first.view } : null;
}

const opened = (changes: readonly ViewChange[]): Desk["changes"] =>
  changes.map((change) => ({ from: change.replica, certificate: firstOf(change.prepared) }));

/** Shows the desk of the replica that leads this view. */
const deskFor = (name: string, view: number) =>
  figureMetric(name, (world): Illustration<Desk> => {
    const ids = replicas.names(world);
    const id = ids[view]!;
    const replica = replicas.getContext(world.node(id));
    const needs = quorumOf({ replicas: ids });
    const own = replica && isChanging(replica) ? [ownViewChange(replica)] : [];
    const received = [...own, ...Object.values(replica?.changes ?? {})];
    const changes = replica?.newView?.changes ?? received.filter((one) => one.view === view);
    return {
      type: "illustration",
      name: "pbft/desk",
      title: "What can the new primary propose as #1?",
      facts: {
        id,
        needs,
        changes: opened(changes.slice(0, needs)),
        outcome: replica?.newView
          ? { kept: firstOf(replica.newView.prePrepares)?.request ?? null }
          : null,
      },
    };
  });

export const desks = [deskFor("desk", 1), deskFor("next-desk", 2)];

const AUDITOR = "r2";

/** Shows the second primary's new-view message, and whether a backup has rejected it. */
export const audit = defineChecks<typeof logEvents>().defineMetric<{
  readonly received?: NewView;
  readonly isRefused: boolean;
}>({
  id: "audit",
  current: true,
  start: () => ({ isRefused: false }),
  on: {
    deliver(state, { node, data }) {
      const message = data.message as PbftMessage;
      return node === AUDITOR && message.type === "NewView"
        ? { received: message, ...state }
        : state;
    },
    log: {
      refused: (state, { what }, { node }) =>
        node === AUDITOR && what === "new-view" ? { ...state, isRefused: true } : state,
    },
  },
  // A figure is redrawn only when its metric's state changes, and any step can send the message.
  step: (state) => ({ ...state }),
  read: () => [],
  figure({ received, isRefused }, world): Illustration<Desk> {
    const ids = replicas.names(world);
    const needs = quorumOf({ replicas: ids });
    const newView =
      received ??
      [...world.packets.values()]
        .filter(({ to }) => world.nodes[to]!.spec.id === AUDITOR)
        .map(({ message }) => message as PbftMessage)
        .find((message): message is NewView => message.type === "NewView");
    return {
      type: "illustration",
      name: "pbft/desk",
      title: "Does the proposal match the evidence?",
      facts: {
        id: ids[1]!,
        needs,
        changes: opened(newView?.changes.slice(0, needs) ?? []),
        outcome: newView ? { kept: firstOf(newView.prePrepares)?.request ?? null } : null,
        audit: { by: AUDITOR, isRefused, isLiar: replicas.all(world)[1]!.traitor !== null },
      },
    };
  },
});
