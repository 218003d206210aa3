/**
 * Uses the SCXML algorithm to compute which transitions an event can take from the active states, and which states they
 * exit and enter. A chart has one active atomic state, or one per region if its root is parallel.
 *
 * Active states are listed in the order they were entered. XState takes the regions' eventless transitions in that
 * order, whereas SCXML specifies document order (`findings/xstate-eventless-region-order.sh`).
 */
import type { AnyStateNode, AnyTransitionDefinition, StateValue } from "xstate";

/** Thrown when a chart uses a feature that the compiler doesn't support. The chart then runs on XState's interpreter. */
export class UnsupportedChartError extends Error {}

/** A set of transitions, at most one per parallel region, that are taken together if all of their guards pass. */
export interface Microstep {
  readonly guards: readonly unknown[];
  /** The exit actions, transition actions, and entry actions, in that order. */
  readonly actions: readonly unknown[];
  /** The active atomic states after the microstep. */
  readonly targets: readonly AnyStateNode[];
}

/** What one parallel region does in a {@link Microstep}. If `definition` is missing, the region takes no transition. */
interface Part {
  readonly definition?: AnyTransitionDefinition;
  readonly exits: readonly AnyStateNode[];
  readonly entries: readonly AnyStateNode[];
  readonly target: AnyStateNode;
}

/**
 * The maximum number of parallel regions in a compiled chart. The number of state combinations grows exponentially, so
 * charts with more regions run on XState's interpreter.
 */
const MAX_REGIONS = 4;

/** Returns the microstep that enters a chart's initial states. @throws UnsupportedChartError */
export function firstMicrostep(root: AnyStateNode): Microstep {
  const targets = (root.type === "parallel" ? Object.values(root.states) : [root]).map(initialLeaf);
  if (targets.length === 0 || targets.length > MAX_REGIONS) throw new UnsupportedChartError();
  const entered = new Set(targets.flatMap((target) => upFrom(target).toReversed()));
  return { guards: [], actions: [...entered].flatMap(({ entry }) => entry), targets };
}

/**
 * Lists the microsteps that are possible from these active states. In the result, `on` groups them by event type, and
 * `always` lists those that need no event. At run time, the machine tries each list in order and takes the first
 * microstep whose guards pass.
 * @throws UnsupportedChartError
 */
export function microstepsFrom(root: AnyStateNode, states: readonly AnyStateNode[]) {
  const parallel = root.type === "parallel" ? root : undefined;
  const all = states.flatMap((state) => upFrom(state, parallel));
  const types = new Set([...all, root].flatMap(({ transitions }) => [...transitions.keys()]));
  const isCovered =
    all.every(({ type }) => type === "atomic" || type === "compound") &&
    [...all, root].every(({ invoke, initial }) => invoke.length + initial.actions.length === 0) &&
    [...types].every((type) => !type.includes("*")) &&
    !parallel?.always?.length;
  if (!isCovered) throw new UnsupportedChartError();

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
    // In the last entry of `choices`, no region takes a transition. Only then can the root's own transitions apply, so
    // replace that entry with them.
    const ofRoot = (parallel ? listed(parallel) : []).map((definition) => {
      if (definition.target?.length) throw new UnsupportedChartError();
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

/** Returns XState's state value for these active atomic states. */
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
    throw new UnsupportedChartError();
  const target = initialLeaf(named);
  const entries = upFrom(target, domain).toReversed();
  return { definition, exits: upFrom(state, domain), entries, target };
}

/** Returns a state and its ancestors, innermost first, up to but excluding `until`. */
function upFrom(node: AnyStateNode | undefined, until?: AnyStateNode): AnyStateNode[] {
  return node === undefined || node === until ? [] : [node, ...upFrom(node.parent, until)];
}

function initialLeaf(node: AnyStateNode): AnyStateNode {
  return node.type === "compound" ? initialLeaf(node.initial.target[0]!) : node;
}
