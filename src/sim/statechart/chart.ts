import type { AnyStateMachine, AnyStateNode } from "xstate";
import type { Chart, ChartState, ChartTransition } from "../chart.ts";
import { AFTER, timerLabel } from "./stepper.ts";

/** Converts a machine to plain data, so that the diagram in the UI always matches the machine that runs. */
export function chartOf(machine: AnyStateMachine): Chart {
  const states: ChartState[] = [];
  const transitions: ChartTransition[] = [];
  const pathOf = (node: AnyStateNode): string => node.path.join(".");
  const visit = (node: AnyStateNode): void => {
    for (const child of Object.values(node.states)) {
      const parent = child.parent && child.parent.path.length > 0 ? pathOf(child.parent) : null;
      states.push({
        id: pathOf(child),
        name: child.key,
        parent,
        initial: node.initial?.target.includes(child) ?? false,
      });
      visit(child);
    }
    for (const [event, candidates] of node.transitions) {
      if (event === "settings") continue;
      for (const candidate of candidates) add(node, event, candidate);
    }
    for (const candidate of node.always ?? []) add(node, "", candidate);
  };
  const add = (
    node: AnyStateNode,
    event: string,
    candidate: { target?: readonly AnyStateNode[] | undefined; guard?: unknown },
  ): void => {
    transitions.push({
      from: pathOf(node),
      to: candidate.target?.[0] ? pathOf(candidate.target[0]) : pathOf(node),
      event: event.startsWith(AFTER) ? `after ${timerLabel(event)}` : event,
      guard: guardName(candidate.guard),
      internal: candidate.target === undefined,
    });
  };
  visit(machine.root);
  return { states, transitions };
}

function guardName(guard: unknown): string | null {
  if (typeof guard === "string") return guard;
  if (
    typeof guard === "object" &&
    guard !== null &&
    "type" in guard &&
    typeof guard.type === "string"
  )
    return guard.type;
  return null;
}
