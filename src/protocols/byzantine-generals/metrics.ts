/** What an order costs in messages, beside what the paper says, and how many traitors there are and may be. */
import { defineChecks, metricValue, type Settings, type World } from "#sdk";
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
  /** The last order that is over. */
  readonly last: { readonly messages: number; readonly depth: number } | null;
}

/** Messages of the last order, and the count of OM(m) for as many generals when none of them is silent. */
export const messagesPerOrder = defineMetric<Cost>({
  id: "messages",
  start: () => ({ outcome: BEFORE_THE_FIRST, sent: 0, last: null }),
  step(state, step, world) {
    const { outcome, ended } = advanceOutcome(state.outcome, step, world);
    const last = ended === null ? state.last : { messages: state.sent, depth: ended.depth };
    const sent =
      (outcome.number === state.outcome.number ? state.sent : 0) +
      step.events.filter(
        ({ type, data }) =>
          type === "send" && (data.message as GeneralsMessage).number === outcome.number,
      ).length;
    return outcome === state.outcome && sent === state.sent && last === state.last
      ? state
      : { outcome, sent, last };
  },
  read: ({ last }, { nodes }) => [
    metricValue("messages-per-order", "messages, last order", last?.messages ?? null),
    last
      ? metricValue(
          "messages-published",
          `OM(${last.depth}) among ${nodes.length}, as published`,
          messagesOf(nodes.length, last.depth),
        )
      : metricValue("messages-published", "as published", null),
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
    metricValue("traitors", "traitors now", traitors, { tone: traitors > depth ? "bad" : "plain" }),
    metricValue("bears", roundsOf(depth, settings), depth),
  ],
});

/** m by its plain name, with what lowers it. */
function roundsOf(depth: number, { parameters }: Settings): string {
  const requestedDepth = Number(parameters["m"] ?? depth);
  return requestedDepth > depth
    ? `rounds of reports (${requestedDepth} would need ${3 * requestedDepth + 1} generals)`
    : "rounds of reports";
}
