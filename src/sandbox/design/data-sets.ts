/** Decides which stores are meant to hold the same data, so that the checkers compare only their keys. */
import { componentNamed, type Design, type Wire } from "./design.ts";
import { isBroker, isStore } from "./kinds.ts";

const known = new WeakMap<Design, ReadonlyMap<string, string>>();

/**
 * Returns the name of the data set of each store, and of each queue or log that leads to a store.
 *
 * Users and gateways choose a wire by path in real life, so the stores behind different wires hold different data,
 * unless the wires split reads from writes. Any other component treats the stores behind it as copies or shards.
 */
export function dataSetsOf(design: Design): ReadonlyMap<string, string> {
  if (!known.has(design)) known.set(design, findDataSets(design));
  return known.get(design)!;
}

function findDataSets(design: Design): ReadonlyMap<string, string> {
  const stores = design.components.filter(({ kind }) => isStore(kind)).map(({ name }) => name);
  const sets = new Map(stores.map((name) => [name, name]));
  const merge = (names: readonly string[]): void => {
    const merged = new Set(names.map((name) => sets.get(name)));
    const members = stores.filter((name) => merged.has(sets.get(name)));
    for (const name of members) sets.set(name, members[0]!);
  };
  for (const { name, kind } of design.components) {
    const wires = design.wires.filter(({ from }) => from === name);
    if ((kind === "users" || kind === "gateway") && !wires.some(isOneWay)) continue;
    const behind = wires.map(({ to }) => storesBehind(design, to)).filter((all) => all.length > 0);
    if (new Set(behind.map(String)).size > 1) merge(behind.flat());
  }
  for (const { name, kind } of design.components) {
    const [store] = isBroker(kind) ? storesBehind(design, name) : [];
    if (store !== undefined) sets.set(name, sets.get(store)!);
  }
  return sets;
}

function isOneWay({ values }: Wire): boolean {
  return (values["on"] ?? "all") !== "all";
}

/** Returns the names of the stores that a component's calls can reach, in alphabetical order. A store reaches itself. */
export function storesBehind(design: Design, name: string): string[] {
  const reached = new Set([name]);
  for (const next of reached)
    for (const { from, to } of design.wires) if (from === next) reached.add(to);
  return [...reached].filter((one) => isStore(componentNamed(design, one)!.kind)).toSorted();
}
