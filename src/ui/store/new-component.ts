/** Names a new component and chooses its first wires. */
import { componentNamed, type Component, type Design } from "../../sandbox/design/design.ts";
import { KINDS, type Kind } from "../../sandbox/design/kinds.ts";
import { wiringProblem } from "../../sandbox/design/wires.ts";

/** The labels that are shorter than the kind's own. */
const LABELS: Partial<Record<Kind, string>> = {
  gateway: "Gateway",
  balancer: "Balancer",
  service: "API",
  registry: "Registry",
  external: "Provider",
  sql: "Database",
  quorum: "Store",
  raft: "Raft",
};

/** Returns an unused name and label. Labels count in letters, because instances count in numbers. */
export function nameFor(design: Design, kind: Kind): { name: string; label: string } {
  const base = LABELS[kind] ?? KINDS[kind].label;
  for (let i = 1; ; i++) {
    const name = KINDS[kind].name + (i === 1 ? "" : i);
    const label = i === 1 ? base : `${base} ${i <= 26 ? String.fromCharCode(64 + i) : i}`;
    if (!design.components.some((one) => one.name === name || one.label === label))
      return { name, label };
  }
}

/**
 * Returns the component that should call a new one: the selected component, or else its nearest caller that can. A
 * second component of the same kind goes beside the first. Returns undefined if none fits.
 */
export function callerFor(design: Design, kind: Kind, selected: string): Component | undefined {
  const names = new Set([selected]);
  for (const name of names) {
    const one = componentNamed(design, name);
    const isSibling = one?.kind === kind;
    if (one && !isSibling && wiringProblem(one.kind, kind) === null) return one;
    for (const { from, to } of design.wires) if (to === name) names.add(from);
  }
  return undefined;
}
