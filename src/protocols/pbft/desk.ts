/** Collects the facts for the picture of the evidence from which the second primary starts its view. */
import { figureMetric, type Illustration, type NodeId } from "#sdk";
import { digestOf, nameOf, type Assignment } from "./messages.ts";
import { replicas } from "./selectors.ts";
import { isChanging, quorumOf } from "./state.ts";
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
}

function firstOf(all: readonly Assignment[]) {
  const first = all.find(({ seq }) => seq === 1);
  return first ? { request: nameOf(digestOf(first.request)), view: first.view } : null;
}

export const desk = figureMetric("desk", (world): Illustration<Desk> => {
  const ids = replicas.names(world);
  const id = ids[1]!;
  const replica = replicas.getContext(world.node(id));
  const needs = quorumOf({ replicas: ids });
  const own = replica && isChanging(replica) ? [ownViewChange(replica)] : [];
  const changes = replica?.newView?.changes ?? [...own, ...Object.values(replica?.changes ?? {})];
  return {
    type: "illustration",
    name: "pbft/desk",
    title: "What can the new primary propose as #1?",
    facts: {
      id,
      needs,
      changes: changes
        .slice(0, needs)
        .map((change) => ({ from: change.replica, certificate: firstOf(change.prepared) })),
      outcome: replica?.newView
        ? { kept: firstOf(replica.newView.prePrepares)?.request ?? null }
        : null,
    },
  };
});
