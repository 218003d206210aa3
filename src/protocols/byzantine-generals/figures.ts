/** A table of the votes that each loyal lieutenant holds. Lieutenants with identical rows make the same decision. */
import { figureMetric, type NodeId, type TableCell, type World } from "#sdk";
import { depthOf, type LieutenantContext } from "./lieutenant-state.ts";
import { usesSignatures, type Plan } from "./messages.ts";
import { valueOf } from "./relay-tree.ts";
import { colorOf, plans } from "./view.ts";
import { lieutenants } from "./selectors.ts";

/** Shows each lieutenant's vector of votes, which has one column for each lieutenant's order. */
export const reportedOrders = figureMetric("told", (world) => {
  const all = loyalIn(world);
  if (all.length === 0) return null;
  const { depth } = all[0]!;
  const columns = depth === 0 ? [] : namesOf(all[0]!);
  const cellOf = cellsFor(columns.length);
  return {
    type: "table",
    title: depth === 0 ? "Each lieutenant’s order" : "The order, according to…",
    columns: columns.length === 0 ? ["order"] : columns,
    rows: all.map(({ id, tree, others, depth: left, obeys }) => ({
      label: id,
      cells:
        columns.length === 0
          ? [cellOf(tree.heard)]
          : columns.map((name) => {
              if (name === id) return cellOf(tree.heard);
              const branch = tree.reports[name];
              return cellOf(
                obeys === null || usesSignatures(world.settings)
                  ? (branch?.heard ?? null)
                  : valueOf(branch, without(others, name), left - 1),
              );
            }),
      ...(obeys === null ? {} : { note: `${obeys}s` }),
    })),
  };
});

/** Returns the running lieutenants that aren't traitors. Before the first order, each has that order's depth. */
export function loyalIn({ nodes }: World): readonly LieutenantContext[] {
  return nodes.flatMap((node) => {
    const lieutenant = node.traitor === null ? lieutenants.getContext(node) : null;
    if (!lieutenant) return [];
    return lieutenant.number > 0
      ? lieutenant
      : { ...lieutenant, depth: depthOf(lieutenant, nodes.length) };
  });
}

export function namesOf({ id, others }: LieutenantContext): readonly NodeId[] {
  return [id, ...others].toSorted();
}

export function without(names: readonly NodeId[], name: NodeId): readonly NodeId[] {
  return names.filter((other) => other !== name);
}

/** Returns a function that draws a vote: as a word if the table has room for that, and otherwise as a letter. */
function cellsFor(columns: number): (plan: Plan | null) => TableCell {
  return (plan) =>
    plan
      ? { text: columns > 3 ? plans[plan].letter : plan, epoch: colorOf(plan) }
      : { text: "?", state: "open" };
}
