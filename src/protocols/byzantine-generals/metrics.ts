/** What an order costs in messages, beside what the paper says, and how many traitors there are and may be. */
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
import type { logEvents } from "./text.ts";
import { BEFORE_THE_FIRST, advanceOutcome, type OrderOutcome } from "./order-outcome.ts";

const { defineMetric } = defineChecks<typeof logEvents, GeneralsMessage>();

interface Cost {
  readonly outcome: OrderOutcome;
  /** Sent for the order under way. */
  readonly sent: number;
  /** Why some general may not send all its messages for that order, or null. */
  readonly fault: string | null;
  /** The last order that is over. */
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

/** Messages of the last order, and the count of OM(m) for as many generals when none of them is silent. */
export const messagesPerOrder = defineMetric<Cost>({
  id: "messages",
  start: () => ({ outcome: BEFORE_THE_FIRST, sent: 0, fault: null, last: null }),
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
          `OM(${last.depth}) among ${nodes.length}, as published`,
          messagesOf(nodes.length, last.depth),
          last.fault === null ? null : `the last order includes a period in which ${last.fault}`,
        )
      : computedValue("messages-published", "as published", null, null),
  ],
});

interface Loyalty {
  readonly traitors: number;
  /** The m that the next order is run with. */
  readonly depth: number;
}

const loyaltyIn = ({ nodes, settings }: World): Loyalty => ({
  traitors: nodes.filter(({ traitor }) => traitor !== null).length,
  depth: depthOf(settings, nodes.length),
});

/** Traitors now, and the m that the next order is run with; where that is less than what is asked for, why. */
export const loyalty = defineMetric<Loyalty>({
  id: "loyalty",
  start: loyaltyIn,
  step(state, _, world) {
    const now = loyaltyIn(world);
    return now.traitors === state.traitors && now.depth === state.depth ? state : now;
  },
  read: ({ traitors, depth }, { settings }) => [
    metricValue("traitors", "traitors now", traitors, {
      kind: "current",
      tone: traitors > depth ? "bad" : "plain",
    }),
    metricValue("bears", roundsOf(depth, settings), depth, { kind: "current" }),
  ],
});

/** m by its plain name, with what lowers it. */
function roundsOf(depth: number, { parameters }: Settings): string {
  const requestedDepth = Number(parameters["m"] ?? depth);
  return requestedDepth > depth
    ? `rounds of reports (${requestedDepth} would need ${3 * requestedDepth + 1} generals)`
    : "rounds of reports";
}
