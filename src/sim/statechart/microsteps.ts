/**
 * What a statechart can do from where it stands, by the SCXML algorithm: which transitions an event may take, and which states they exit
 * and enter. A chart stands in one atomic state, or, where its root is parallel, in one of each region.
 *
 * Such states are listed in the order in which they were entered. XState takes the regions' eventless transitions in that order, where
 * SCXML has the order of the document (`findings/xstate-eventless-region-order.sh`).
 */
import type { AnyStateNode, AnyTransitionDefinition, StateValue } from "xstate";

/** The chart uses something that is left to XState. */
export class NotCovered extends Error {}

/** Transitions that are taken together when all their guards hold, at most one in each region. */
export interface Microstep {
  readonly guards: readonly unknown[];
  /** Exit actions, the transitions' own, entry actions. */
  readonly actions: readonly unknown[];
  /** The atomic states afterwards. */
  readonly targets: readonly AnyStateNode[];
}

/** What one region does in a microstep. Without a definition it stays where it is. */
interface Part {
  readonly definition?: AnyTransitionDefinition;
  readonly exits: readonly AnyStateNode[];
  readonly entries: readonly AnyStateNode[];
  readonly target: AnyStateNode;
}

/** The choices of parallel regions multiply: a chart with more regions than these is left to XState. */
const MAX_REGIONS = 4;

/** The microstep that starts a chart. @throws NotCovered */
export function firstMicrostep(root: AnyStateNode): Microstep {
  const targets = (root.type === "parallel" ? Object.values(root.states) : [root]).map(initialLeaf);
  if (targets.length === 0 || targets.length > MAX_REGIONS) throw new NotCovered();
  const entered = new Set(targets.flatMap((target) => upFrom(target).toReversed()));
  return { guards: [], actions: [...entered].flatMap(({ entry }) => entry), targets };
}

/** The microsteps from these atomic states, by event and without one. The first whose guards hold is taken. @throws NotCovered */
export function microstepsFrom(root: AnyStateNode, states: readonly AnyStateNode[]) {
  const parallel = root.type === "parallel" ? root : undefined;
  const all = states.flatMap((state) => upFrom(state, parallel));
  const types = new Set([...all, root].flatMap(({ transitions }) => [...transitions.keys()]));
  const isCovered =
    all.every(({ type }) => type === "atomic" || type === "compound") &&
    [...all, root].every(({ invoke, initial }) => invoke.length + initial.actions.length === 0) &&
    [...types].every((type) => !type.includes("*")) &&
    !parallel?.always?.length;
  if (!isCovered) throw new NotCovered();

  function microsteps(
    regions: readonly AnyStateNode[],
    listed: (state: AnyStateNode) => readonly AnyTransitionDefinition[],
  ) {
    let choices: Part[][] = [[]];
    for (const state of regions) {
      const moves = upFrom(state, parallel).flatMap(listed);
      const parts = [...moves.map((definition) => partOf(state, definition)), staying(state)];
      choices = choices.flatMap((chosen) => parts.map((part) => [...chosen, part]));
    }
    // In the last choice no region moves: only then has a parallel root its turn.
    const ofRoot = (parallel ? listed(parallel) : []).map((definition) => {
      if (definition.target?.length) throw new NotCovered();
      return states.map((state, i) => ({ ...staying(state), ...(i === 0 && { definition }) }));
    });
    return [...choices.slice(0, -1), ...ofRoot].map((parts) => together(states, parts));
  }

  const on = [...types].map(
    (type) =>
      [
        type,
        microsteps(states.toSorted(byDocument), ({ transitions }) => transitions.get(type) ?? []),
      ] as const,
  );
  return { on, always: microsteps(states, ({ always }) => always ?? []) };
}

/** XState's name for standing in these atomic states. */
export function valueOf(states: readonly AnyStateNode[]): StateValue {
  const nested = ([name, ...inner]: readonly string[]): StateValue => {
    if (name === undefined) return {};
    return inner.length === 0 ? name : { [name]: nested(inner) };
  };
  const [first] = states;
  if (first!.machine.root.type !== "parallel") return nested(first!.path);
  return Object.fromEntries(
    states.toSorted(byDocument).map(({ path }) => [path[0], nested(path.slice(1))]),
  );
}

function together(before: readonly AnyStateNode[], parts: readonly Part[]): Microstep {
  const exits = parts.flatMap((part) => part.exits).sort(byDocument);
  const entries = parts.flatMap((part) => part.entries).sort(byDocument);
  const moves = parts.some(({ target }) => !before.includes(target));
  return {
    guards: parts.map(({ definition }) => definition?.guard).filter((item) => item !== undefined),
    actions: [
      ...exits.toReversed().flatMap(({ exit }) => exit),
      ...parts.flatMap(({ definition }) => definition?.actions ?? []),
      ...entries.flatMap(({ entry }) => entry),
    ],
    targets: moves
      ? [
          ...before.filter((state) => !exits.includes(state)),
          ...entries.filter(({ type }) => type !== "compound"),
        ]
      : before,
  };
}

function byDocument(one: AnyStateNode, other: AnyStateNode): number {
  return one.order - other.order;
}

function staying(state: AnyStateNode): Part {
  return { exits: [], entries: [], target: state };
}

function partOf(state: AnyStateNode, definition: AnyTransitionDefinition): Part {
  const { source, reenter, target: [named, ...further] = [] } = definition;
  if (!named) return { ...staying(state), definition };
  // The domain is the innermost state that the transition does not leave.
  const domain =
    !reenter && upFrom(named).includes(source)
      ? source
      : upFrom(named.parent).find((above) => upFrom(source.parent).includes(above));
  if (further.length > 0 || !named.parent || !domain || domain.type === "parallel")
    throw new NotCovered();
  const target = initialLeaf(named);
  const entries = upFrom(target, domain).toReversed();
  return { definition, exits: upFrom(state, domain), entries, target };
}

/** A state and its ancestors, the innermost first, up to `until` and without it. */
function upFrom(node: AnyStateNode | undefined, until?: AnyStateNode): AnyStateNode[] {
  return node === undefined || node === until ? [] : [node, ...upFrom(node.parent, until)];
}

function initialLeaf(node: AnyStateNode): AnyStateNode {
  return node.type === "compound" ? initialLeaf(node.initial.target[0]!) : node;
}
