/** The tree of reports that a lieutenant collects, and how OM(m) evaluates it (Lamport, Shostak & Pease 1982, §3). */
import type { NodeId } from "#sdk";
import { RETREAT, type Plan } from "./messages.ts";

/** The reports for one path. The root holds the commander's order, and each level adds one relay. */
export interface RelayTree {
  /** The plan that arrived on this path. Null means that none did, which counts as RETREAT. */
  readonly heard: Plan | null;
  /** What each other lieutenant reports that it received on this path. */
  readonly reports: Readonly<Record<NodeId, RelayTree>>;
}

export const EMPTY_TREE: RelayTree = { heard: null, reports: {} };

/** Returns the majority's plan, or RETREAT for a tie. */
export function majority(plans: readonly Plan[]): Plan {
  const attacks = plans.filter((plan) => plan === "attack").length;
  return 2 * attacks > plans.length ? "attack" : RETREAT;
}

/** Returns the plan that arrived on a path, or null. The path lists only lieutenants. */
export function heardOn(tree: RelayTree, path: readonly NodeId[]): Plan | null {
  let branch: RelayTree | undefined = tree;
  for (const name of path) branch = branch?.reports[name];
  return branch?.heard ?? null;
}

/** Adds a report to the tree. Only the first report on each path counts. */
export function withReport(tree: RelayTree, path: readonly NodeId[], plan: Plan): RelayTree {
  const [name, ...rest] = path;
  if (name === undefined) return tree.heard === null ? { ...tree, heard: plan } : tree;
  const before = tree.reports[name] ?? EMPTY_TREE;
  const after = withReport(before, rest, plan);
  return after === before ? tree : { ...tree, reports: { ...tree.reports, [name]: after } };
}

/**
 * Returns a path's value in OM(depth). At depth 0, that's the plan that arrived. Otherwise, it's the majority of
 * that plan and the values that `others` reported. `others` excludes this lieutenant and everyone on the path.
 */
export function valueOf(
  tree: RelayTree | undefined,
  others: readonly NodeId[],
  depth: number,
): Plan {
  return depth === 0 ? (tree?.heard ?? RETREAT) : majority(valuesOf(tree, others, depth));
}

/** Returns the votes for a path: the plan that arrived, and then each report in the order of `others`. */
export function valuesOf(
  tree: RelayTree | undefined,
  others: readonly NodeId[],
  depth: number,
): readonly Plan[] {
  const heard = tree?.heard ?? RETREAT;
  if (depth === 0) return [heard];
  const reported = others.map((name) =>
    valueOf(
      tree?.reports[name],
      others.filter((other) => other !== name),
      depth - 1,
    ),
  );
  return [heard, ...reported];
}

/** Returns the distinct plans that arrived on any path. */
export function plansIn({ heard, reports }: RelayTree): readonly Plan[] {
  return [...new Set([...(heard ? [heard] : []), ...Object.values(reports).flatMap(plansIn)])];
}

/** Returns every sequence of `length` distinct names. */
export function pathsThrough(names: readonly NodeId[], length: number): readonly NodeId[][] {
  if (length === 0) return [[]];
  return pathsThrough(names, length - 1).flatMap((path) =>
    names.filter((name) => !path.includes(name)).map((name) => [...path, name]),
  );
}
