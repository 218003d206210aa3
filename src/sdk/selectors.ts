/** A protocol's nodes as onlookers see them: judges, meters, set-ups. */
import type { NodeId } from "../sim/behavior.ts";
import type { Latency } from "../sim/conditions.ts";
import type { StepView } from "../sim/monitor.ts";
import type { Network } from "../sim/network.ts";
import type { NodeState, World } from "../sim/world.ts";
import { contextOf } from "./protocol/machine.ts";

/** The nodes of one kind. `C`: what one has in memory while it runs, `D`: what it has on disk. */
export function nodesOf<C, D = Partial<C>>(kind: string) {
  const is = (node: NodeState | null): node is NodeState => node?.spec.kind === kind;
  const all = ({ nodes }: World): readonly NodeState[] => nodes.filter(is);
  /** What a node has in memory; null of another kind, and while it is down. */
  const readContext = (node: NodeState | null): C | null => (is(node) ? contextOf<C>(node) : null);
  return {
    is,
    all,
    memoryOf: readContext,
    /** What the node of a step had in memory before it; null when it had none. */
    memoryBefore: ({ node, before }: StepView): C | null =>
      is(node) ? contextOf<C>({ state: before }) : null,
    /** What a node knows, also while it is down. */
    knownTo: (node: NodeState): C | D => readContext(node) ?? (node.disk as D),
    names: (world: World): readonly NodeId[] => all(world).map(({ spec }) => spec.id),
    /** The only node of its kind. */
    one: ({ nodes }: World): NodeState => nodes.find(is)!,
  };
}

/** The latency that the scenario or one line of script has given to all links; null where some have another. Not for crowds. */
export function commonLatency(network: Network): Latency | null {
  const [first, ...others] = [...network.directions()].map(
    (way) => network.link(...way)!.conditions.latency,
  );
  return first && others.every((other) => other === first) ? first : null;
}

/** Collects the different values of each key, in the order in which they are added. A missing value counts as null. */
export function valuesByKey() {
  const found = new Map<string, unknown[]>();
  const add = (key: string, value: unknown = null): void => {
    const values = found.get(key);
    if (!values) found.set(key, [value]);
    else if (!values.includes(value)) values.push(value);
  };
  return { found, add };
}
