/**
 * A lieutenant in algorithm OM(m) (Lamport, Shostak & Pease 1982, §3). It receives the commander's order. Then, for
 * m rounds, it relays each message of the previous round to every lieutenant that isn't on the message's path.
 * Finally, it takes majorities recursively and obeys the result. A missing message counts as RETREAT, and so does a
 * tie.
 *
 * With signatures, it runs SM(m) (§4) instead: it discards forged reports, and retreats unless it has exactly one
 * signed plan. Unlike in the paper, it also relays plans that it has already seen.
 *
 * Rounds end on a timer (§6). Nothing is durable, so a lieutenant that restarts waits for the next order.
 */
import { protocol, type NodeEvent, type ProtocolNode, type Received } from "#sdk";
import * as state from "./lieutenant-state.ts";
import { relays, decide, type LieutenantContext } from "./lieutenant-state.ts";
import {
  RETREAT,
  usesSignatures,
  type GeneralsMessage,
  type Order,
  type Relay,
} from "./messages.ts";
import { plansIn } from "./relay-tree.ts";
import type { logEvents } from "./text.ts";
import { endOfRound, isNewOrderDue, untilNextOrder } from "./schedule.ts";

type LieutenantNode = ProtocolNode<GeneralsMessage, typeof logEvents, LieutenantContext>;

const { machine, action } = protocol<GeneralsMessage, typeof logEvents, LieutenantContext>()({
  initialContext: state.startLieutenant,
  guards: {
    "a new order is due": ({ schedule, number }, { now }: NodeEvent) =>
      isNewOrderDue(schedule, number, now),
    "in its round": state.isInTime,
    "rounds remain": ({ round, depth }) => round < depth,
    "most say attack": (lieutenant) => decide(lieutenant) === "attack",
  },
  delays: {
    nextOrder: ({ schedule }, _, { now }) => untilNextOrder(schedule, now),
    roundEnd: ({ schedule, number, round }, _, { now }) =>
      Math.max(1, endOfRound(schedule, number, round) - now),
  },
});

const wait = action((node) => node.restartTimer("nextOrder"));

const beginOrder = action((node) => {
  node.assign(state.begin(node.context, node.now));
  node.restartTimer("nextOrder");
});

const recordOrder = action((node, order: Received<Order>) => {
  const { from, number, plan } = order;
  node.assign(state.collect(node.context, order));
  node.log("heard-order", { from, number, plan });
});

const recordRelay = action((node, relay: Received<Relay>) => {
  const { from, number, plan, path, signed = plan } = relay;
  if (signed !== plan) {
    node.assign({ forgery: relay });
    node.log("forged", { from, number, plan });
    return;
  }
  node.assign(state.collect(node.context, relay));
  node.log("heard-relay", { from, number, plan, path });
});

function logAbsent(node: LieutenantNode): void {
  const { number, round } = node.context;
  const who = state.absent(node.context);
  if (who.length > 0 && !usesSignatures(node.context)) node.log("absent", { who, number, round });
}

const relayReports = action((node) => {
  const { round, depth, tree } = node.context;
  const outgoing = relays(node.context);
  logAbsent(node);
  node.log("passed-on", {
    round: round + 1,
    depth,
    messages: outgoing.length,
    plan: round === 0 ? (tree.heard ?? RETREAT) : null,
  });
  for (const { to, message } of outgoing) node.send(to, message);
  node.assign({ round: round + 1 });
  node.restartTimer("roundEnd");
});

const obey = action((node) => {
  const plan = decide(node.context);
  logAbsent(node);
  node.assign({ obeys: plan });
  const { tree, depth } = node.context;
  if (usesSignatures(node.context)) node.log("obeys-signed", { plan, plans: plansIn(tree).length });
  else node.log("obeys", { plan, ...state.countVotes(node.context), depth });
});

/** A lieutenant's statechart. Its `config` is a `Schedule`. */
export const lieutenant = machine({
  id: "lieutenant",
  initial: "waiting",
  after: {
    nextOrder: [
      { guard: "a new order is due", target: ".collecting", reenter: true, actions: beginOrder },
      { actions: wait },
    ],
  },
  states: {
    waiting: {},
    collecting: {
      on: {
        Order: { guard: "in its round", actions: recordOrder },
        Relay: { guard: "in its round", actions: recordRelay },
      },
      after: {
        roundEnd: [
          { guard: "rounds remain", actions: relayReports },
          { guard: "most say attack", target: "attacking", actions: obey },
          { target: "retreating", actions: obey },
        ],
      },
    },
    attacking: {},
    retreating: {},
  },
});
