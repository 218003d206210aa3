/** Measures the messages per order, next to the published count, and the number of traitors. */
import {
  defineChecks,
  metricValue,
  computedValue,
  nodeFault,
  offsetOf,
  type Settings,
  type World,
  type Micros,
} from "#sdk";
import { messagesOf } from "./counts.ts";
import { depthOf } from "./lieutenant-state.ts";
import type { GeneralsMessage } from "./messages.ts";
import { lieutenants } from "./selectors.ts";
import type { logEvents } from "./text.ts";
import { INITIAL_OUTCOME, advanceOutcome, type OrderOutcome } from "./order-outcome.ts";

const { defineMetric } = defineChecks<typeof logEvents, GeneralsMessage>();

interface Cost {
  readonly outcome: OrderOutcome;
  /** The number of messages sent for the current order. */
  readonly sent: number;
  /** Why some general may not send all its messages for that order, or null. */
  readonly fault: string | null;
  /** The most recent order that has ended. */
  readonly last: {
    readonly messages: number;
    readonly depth: number;
    readonly fault: string | null;
    readonly at: Micros;
  } | null;
}

/** The published count assumes that every general sends all its messages on time. It doesn't matter what they say. */
function silenceIn(world: World): string | null {
  for (const {
    spec: { id },
    traitor,
    clock,
  } of world.nodes) {
    if (traitor === "silent") return `${id} says nothing`;
    if (offsetOf(clock, world.time) !== 0) return `${id}’s clock is wrong`;
    const fault = nodeFault(world, id);
    if (fault !== null && fault !== `${id} is Byzantine`) return fault;
  }
  return null;
}

/** Counts the latest order's messages, and computes how many OM(m) sends if no general is silent. */
export const messagesPerOrder = defineMetric<Cost>({
  id: "messages",
  start: () => ({ outcome: INITIAL_OUTCOME, sent: 0, fault: null, last: null }),
  step(state, step, world) {
    const { outcome, ended } = advanceOutcome(state.outcome, step, world);
    const fault =
      (outcome.number === state.outcome.number ? state.fault : null) ?? silenceIn(world);
    const last =
      ended === null
        ? state.last
        : { messages: state.sent, depth: ended.depth, fault: state.fault ?? fault, at: world.time };
    const sent =
      (outcome.number === state.outcome.number ? state.sent : 0) +
      step.events.filter(
        ({ type, data }) =>
          type === "send" && (data.message as GeneralsMessage).number === outcome.number,
      ).length;
    return outcome === state.outcome &&
      sent === state.sent &&
      last === state.last &&
      fault === state.fault
      ? state
      : { outcome, sent, fault, last };
  },
  measuredAt: ({ last }) => last?.at ?? null,
  read: ({ last }, { nodes }) => [
    metricValue("messages-per-order", "messages, last order", last?.messages ?? null),
    last
      ? computedValue(
          "messages-published",
          `formula for OM(${last.depth}), ${nodes.length} generals`,
          messagesOf(nodes.length, last.depth),
          last.fault === null ? null : `the last order includes a period in which ${last.fault}`,
        )
      : computedValue("messages-published", "formula", null, null),
  ],
});

interface Obedience {
  readonly outcome: OrderOutcome;
  /** The size of the smaller camp in the last order, among the lieutenants that aren't traitors. */
  readonly split: number;
  /** How many of those lieutenants went against a loyal commander. */
  readonly disobeyed: number;
}

/** Measures how the last order ended, for the lab's alarms. Unlike the checks, it includes lieutenants with bad links. */
export const obedience = defineMetric<Obedience>({
  id: "obedience",
  current: true,
  start: () => ({ outcome: INITIAL_OUTCOME, split: 0, disobeyed: 0 }),
  step(state, step, world) {
    const { outcome } = advanceOutcome(state.outcome, step, world);
    if (outcome === state.outcome) return state;
    const plans = lieutenants
      .all(world)
      .filter(({ traitor, status }) => traitor === null && status === "up")
      .map(({ spec }) => outcome.obeyed[spec.id]?.plan);
    if (outcome.obeyed === state.outcome.obeyed || plans.includes(undefined))
      return { ...state, outcome };
    const attackers = plans.filter((plan) => plan === "attack").length;
    const order = world.nodes[0]!.traitor === null ? outcome.ordered?.plan : undefined;
    return {
      outcome,
      split: Math.min(attackers, plans.length - attackers),
      disobeyed: order ? plans.filter((plan) => plan !== order).length : 0,
    };
  },
  read: ({ split, disobeyed }) => [
    metricValue("split", "split from the rest, last order", split || null, { kind: "current" }),
    metricValue("disobeyed", "disobeyed, last order", disobeyed || null, { kind: "current" }),
  ],
});

interface Loyalty {
  readonly traitors: number;
  /** The m that the next order will use. */
  readonly depth: number;
}

const loyaltyIn = ({ nodes, settings }: World): Loyalty => ({
  traitors: nodes.filter(({ traitor }) => traitor !== null).length,
  depth: depthOf(settings, nodes.length),
});

/** Shows the number of traitors and the m that the next order will use. */
export const loyalty = defineMetric<Loyalty>({
  id: "loyalty",
  start: loyaltyIn,
  step(state, _, world) {
    const now = loyaltyIn(world);
    return now.traitors === state.traitors && now.depth === state.depth ? state : now;
  },
  read: ({ traitors, depth }, world) => [
    metricValue("traitors", "traitors", traitors, {
      kind: "current",
      tone: traitors > depth ? "bad" : "plain",
    }),
    metricValue("bears", roundsOf(depth, world.settings), depth, { kind: "current" }),
    attacking(world),
  ],
});

/** Counts the loyal lieutenants that have decided to attack. The count is red if others have decided to retreat. */
function attacking(world: World) {
  const plans = lieutenants
    .all(world)
    .flatMap((node) => (node.traitor === null && lieutenants.getContext(node)?.obeys) || []);
  const count = plans.filter((plan) => plan === "attack").length;
  return metricValue("attacking", "loyal lieutenants attacking", count, {
    kind: "current",
    tone: new Set(plans).size > 1 ? "bad" : "plain",
  });
}

/** Returns the label for m, with the reason if it's lower than the setting. */
function roundsOf(depth: number, { parameters }: Settings): string {
  const requestedDepth = Number(parameters["m"] ?? depth);
  return requestedDepth > depth
    ? `rounds of reports (${requestedDepth} would need ${3 * requestedDepth + 1} generals)`
    : "rounds of reports";
}
