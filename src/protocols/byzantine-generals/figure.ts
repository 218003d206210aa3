/** What each loyal lieutenant was told, side by side: where the rows are alike, all do the same. */
import { figureMetric, type NodeId, type Table, type TableCell, type World } from "#sdk";
import type { LieutenantContext } from "./lieutenant-state.ts";
import type { Plan } from "./messages.ts";
import { valueOf } from "./relay-tree.ts";
import { plans } from "./view.ts";
import { lieutenants } from "./selectors.ts";

/** Everybody’s order, as each lieutenant knows it. */
export const reportedOrders = figure("told", (all) => {
  const { commander, depth } = all[0]!;
  const columns = depth === 0 ? [] : namesOf(all[0]!);
  return {
    type: "table",
    title: `${commander}’s orders, as each has heard them`,
    columns: columns.length === 0 ? ["its order"] : columns,
    rows: all.map(({ id, tree, others, depth: left, obeys }) => ({
      label: id,
      cells:
        columns.length === 0
          ? [cellOf(tree.heard)]
          : columns.map((name) => {
              if (name === id) return cellOf(tree.heard);
              const branch = tree.reports[name];
              return cellOf(
                obeys === null
                  ? (branch?.heard ?? null)
                  : valueOf(branch, without(others, name), left - 1),
              );
            }),
      ...(obeys === null ? {} : { note: `${obeys}s` }),
    })),
  };
});

/** The same of the last lieutenant’s reports, where these are reported, too. */
export const relayedReports = figure("retold", (all) => {
  const reporter = namesOf(all[0]!).at(-1)!;
  if (all[0]!.depth < 2) return null;
  const columns = without(namesOf(all[0]!), reporter);
  return {
    type: "table",
    title: `${reporter}’s reports, as each has heard them`,
    columns,
    rows: all
      .filter(({ id }) => id !== reporter)
      .map(({ id, tree, others, depth, obeys }) => {
        const branch = tree.reports[reporter];
        const value = valueOf(branch, without(others, reporter), depth - 1);
        return {
          label: id,
          cells: columns.map((name) =>
            cellOf((name === id ? branch?.heard : branch?.reports[name]?.heard) ?? null),
          ),
          ...(obeys === null ? {} : { note: value }),
        };
      }),
  };
});

function figure(id: string, draw: (loyal: readonly LieutenantContext[]) => Table | null) {
  return figureMetric(id, (world) => {
    const all = loyalIn(world);
    return all.length === 0 ? null : draw(all);
  });
}

/** Who has heard of an order and does not betray. */
function loyalIn({ nodes }: World): readonly LieutenantContext[] {
  return nodes.flatMap((node) => {
    const lieutenant = node.traitor === null ? lieutenants.getContext(node) : null;
    return lieutenant && lieutenant.number > 0 ? [lieutenant] : [];
  });
}

function namesOf({ id, others }: LieutenantContext): readonly NodeId[] {
  return [id, ...others].toSorted();
}

function without(names: readonly NodeId[], name: NodeId): readonly NodeId[] {
  return names.filter((other) => other !== name);
}

function cellOf(plan: Plan | null): TableCell | null {
  return plan === null ? null : { text: plans[plan].label, epoch: plans[plan].color };
}
