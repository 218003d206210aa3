/** Questions about a design and its figures that several diagnoses ask. */
import { listOf } from "../../../sim/text/plural.ts";
import {
  componentNamed,
  componentOfNode,
  type Component,
  type Design,
  type Wire,
} from "../../design/design.ts";
import { isBroker, type Kind } from "../../design/kinds.ts";
import { resolve } from "../../design/settings.ts";
import { wireDefaults, wireSettings, type WireSettings } from "../../design/wires.ts";
import type { Status } from "../../measure/status.ts";
import type { Reason } from "../../parts/contract.ts";

/** The recent requests that failed for one reason at one component. */
export interface Failure {
  readonly reason: Reason;
  readonly component: string;
  readonly count: number;
}

/** Joins a few names with “and” or “or,” and counts any beyond the first three. */
export function shortList(names: readonly string[], word: "and" | "or" = "and"): string {
  const shown = names.length > 4 ? [...names.slice(0, 3), `${names.length - 3} others`] : names;
  return listOf(shown, word);
}

export function ofKind(design: Design, kind: Kind): Component[] {
  return design.components.filter((component) => component.kind === kind);
}

export function wiresInto({ wires }: Design, name: string): Wire[] {
  return wires.filter(({ to }) => to === name);
}

export function kindOf(design: Design, name: string): Kind {
  return componentNamed(design, name)!.kind;
}

export function settingsOfWire(design: Design, { from, to, values }: Wire): WireSettings {
  return resolve(wireDefaults(kindOf(design, from), kindOf(design, to)), values);
}

/** Returns the lines that change a setting on those of the wires that have it and aren't already at that value. */
export function setOnWires(
  design: Design,
  wires: readonly Wire[],
  id: keyof WireSettings,
  value: string,
): string[] {
  return wires
    .filter(({ from, to }) => id in wireSettings(kindOf(design, from), kindOf(design, to)))
    .filter(({ values }) => values[id] !== value)
    .map(({ from, to }) => `set ${from}>${to}.${id} ${value}`);
}

/** Returns a component and everything that a call to it can wait for. The workers behind a queue aren't among those. */
export function awaitedFrom(design: Design, name: string): Set<string> {
  const reached = new Set([name]);
  for (const caller of reached)
    for (const { from, to } of design.wires)
      if (from === caller && !isBroker(kindOf(design, from))) reached.add(to);
  return reached;
}

/** Returns every wire on any path to a component. */
export function wiresLeadingTo(design: Design, name: string): Wire[] {
  const reached = new Set([name]);
  for (const callee of reached) for (const { from } of wiresInto(design, callee)) reached.add(from);
  return design.wires.filter(({ to }) => reached.has(to));
}

/** Returns whether a reason is one that too much load can cause. */
export function isCongestion(reason: Reason): boolean {
  return reason === "overloaded" || reason === "timeout" || reason === "expired";
}

/** Returns the recent failures that are more than a stray request or two, most common first. */
export function notableFailures({ recent }: Status): Failure[] {
  const byKey = new Map<string, Failure>();
  for (const { reason, node, count } of recent.failures) {
    const component = componentOfNode(node);
    const key = `${reason} ${component}`;
    byKey.set(key, { reason, component, count: count + (byKey.get(key)?.count ?? 0) });
  }
  const finished = recent.served + recent.failed;
  return [...byKey.values()]
    .filter(({ count }) => count / finished >= (count < 3 ? 0.1 : 0.005))
    .sort((a, b) => b.count - a.count);
}
