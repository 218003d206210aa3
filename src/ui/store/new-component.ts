/** Names a new component and chooses its first wires. */
import {
  componentNamed,
  labelOf,
  type Component,
  type Design,
  type Wire,
} from "../../sandbox/design/design.ts";
import { isService, isStore, KINDS, type Kind } from "../../sandbox/design/kinds.ts";
import { wireSettings, wiringProblem } from "../../sandbox/design/wires.ts";
import type { DesignPart } from "./slices/sandbox.ts";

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

/** The kinds that pass requests along, in the order in which a request usually meets them. */
const PROXIES: readonly Kind[] = ["cdn", "gateway", "balancer"];

/** How a new component joins a design. */
export interface Wiring {
  /** The script lines that follow the component's `add` line. */
  readonly lines: readonly string[];
  /** Where it went, such as “wired from API.” */
  readonly where: string;
}

/** Returns the wires for a new component with this name, or null if it has no obvious place. */
export function wiringFor(
  design: Design,
  kind: Kind,
  name: string,
  selected: DesignPart | null,
): Wiring | null {
  const part = (other: string): Component => componentNamed(design, other)!;
  const split = PROXIES.includes(kind) ? wiresToSplit(design, kind, selected) : [];
  if (split.length > 0) {
    const { to } = split[0]!;
    const lines = split.flatMap(({ from, values }) => {
      // Timeouts, retries, and keys belong to the caller, so they move to its new wire.
      const table = wireSettings(part(from).kind, kind);
      const kept = Object.entries(values).filter(([id]) => id in table);
      const settings = kept.map(([id, value]) => ` ${id}=${value}`).join("");
      return [`unwire ${from} ${to}`, `wire ${from} ${name}${settings}`];
    });
    return { lines: [...lines, `wire ${name} ${to}`], where: `in front of ${labelOf(part(to))}` };
  }
  const caller =
    (selected?.type === "component" ? nearestCaller(design, kind, selected.name) : undefined) ??
    design.components.findLast((one) => needs(design, one, kind));
  return caller
    ? { lines: [`wire ${caller.name} ${name}`], where: `wired from ${labelOf(caller)}` }
    : null;
}

/**
 * Returns the wires that a new proxy goes into, which all lead to one component. That is the selected wire, or else the
 * proxy's usual place on the way in from the users.
 */
function wiresToSplit(design: Design, kind: Kind, selected: DesignPart | null): Wire[] {
  const kindOf = (name: string): Kind => componentNamed(design, name)!.kind;
  const fits = ({ from, to }: Wire): boolean =>
    wiringProblem(kindOf(from), kind) === null &&
    wiringProblem(kind, kindOf(to)) === null &&
    kindOf(to) !== "registry";
  if (selected?.type === "wire")
    return design.wires.filter(
      (wire) => wire.from === selected.from && wire.to === selected.to && fits(wire),
    );
  const onlyWireOf = (name: string): Wire | undefined => {
    const wires = design.wires.filter(({ from }) => from === name);
    return wires.length === 1 ? wires[0] : undefined;
  };
  const earlier = PROXIES.slice(0, PROXIES.indexOf(kind));
  const entrance = (name: string): Wire | undefined => {
    const wire = onlyWireOf(name);
    return wire && earlier.includes(kindOf(wire.to)) ? entrance(wire.to) : wire;
  };
  const users = design.components.filter((one) => one.kind === "users").map(({ name }) => name);
  const entrances = [...new Set(users.flatMap((name) => entrance(name) ?? []))];
  const chosen = selected && users.includes(selected.name) ? entrance(selected.name) : entrances[0];
  if (!chosen || kindOf(chosen.to) === kind) return [];
  return entrances.filter((wire) => wire.to === chosen.to && fits(wire));
}

/**
 * Returns the selected component if it can call a new one, or else its nearest caller that can. A second component of
 * the same kind goes beside the first.
 */
function nearestCaller(design: Design, kind: Kind, selected: string): Component | undefined {
  const names = new Set([selected]);
  for (const name of names) {
    const one = componentNamed(design, name);
    const isSibling = one?.kind === kind;
    if (one && !isSibling && wiringProblem(one.kind, kind) === null) return one;
    for (const { from, to } of design.wires) if (to === name) names.add(from);
  }
  return undefined;
}

/** Returns whether a component has nothing behind it, or is a service that still lacks a cache or a store. */
function needs(design: Design, caller: Component, kind: Kind): boolean {
  if (caller.kind === kind || wiringProblem(caller.kind, kind) !== null) return false;
  const callees = design.wires
    .filter(({ from }) => from === caller.name)
    .map(({ to }) => componentNamed(design, to)!.kind);
  if (kind === "cache" && callees.some(isStore)) return !callees.includes("cache");
  return callees.every((callee) => callee === "cache" && isService(caller.kind) && isStore(kind));
}
