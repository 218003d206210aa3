/**
 * A lieutenant in algorithm OM(m) (Lamport, Shostak & Pease 1982, §3). It hears the commander’s order and then, for m rounds, acts as the
 * commander of whatever it has heard in the round before: it tells it to everybody through whose mouth it has not gone. In the end it
 * obeys the majority, path by path: of what it was told, and of what it makes of the others’ reports. Whatever has not come when its
 * round is over counts as RETREAT, and so does a tie.
 *
 * Rounds are ended by the clock (§6). Nothing outlives a crash: who restarts waits for the next order.
 */
import { listProtocol, type NodeEvent } from "#sdk";
import * as state from "./lieutenant-state.ts";
import { relays, verdictOf, type LieutenantContext } from "./lieutenant-state.ts";
import { RETREAT, type GeneralsMessage } from "./messages.ts";
import type { logEvents } from "./text.ts";
import { endOfRound, isNewOrderDue, untilNextOrder } from "./schedule.ts";

const { assign, machine, log, restart, sendEach } = listProtocol<
  LieutenantContext,
  typeof logEvents,
  GeneralsMessage
>()({
  guards: {
    "a new order is due": ({ schedule, number }, { now }: NodeEvent) =>
      isNewOrderDue(schedule, number, now),
    "in its round": state.isInTime,
    "enough loyal: another round": ({ round, depth }) => round < depth,
    "most say attack": (lieutenant) => verdictOf(lieutenant) === "attack",
  },
  delays: {
    nextOrder: ({ schedule }, _, { now }) => untilNextOrder(schedule, now),
    roundEnd: ({ schedule, number, round }, _, { now }) =>
      Math.max(1, endOfRound(schedule, number, round) - now),
  },
});

const collect = assign(state.collect);

const logAbsent = log("absent", (lieutenant) => {
  const { number, round } = lieutenant;
  const who = state.absent(lieutenant);
  return who.length === 0 ? null : { who, number, round };
});

const obey = [
  logAbsent,
  assign((lieutenant) => ({ obeys: verdictOf(lieutenant) })),
  log("obeys", (lieutenant) => ({
    plan: verdictOf(lieutenant),
    ...state.countVotes(lieutenant),
    depth: lieutenant.depth,
  })),
] as const;

/** A lieutenant’s program. Its parameters are a `Schedule`. */
export const lieutenant = machine({
  id: "lieutenant",
  context: ({ input }) => state.startLieutenant(input),
  initial: "waiting",
  after: {
    nextOrder: [
      {
        guard: "a new order is due",
        target: ".collecting",
        reenter: true,
        actions: [assign(state.begin), restart("nextOrder")],
      },
      { actions: restart("nextOrder") },
    ],
  },
  states: {
    waiting: {},
    collecting: {
      on: {
        Order: {
          guard: "in its round",
          actions: [
            collect,
            log("heard-order", (_, { from, number, plan }) => ({
              from,
              number,
              plan,
            })),
          ],
        },
        Relay: {
          guard: "in its round",
          actions: [
            collect,
            log("heard-relay", (_, { from, number, plan, path }) => ({
              from,
              number,
              plan,
              path,
            })),
          ],
        },
      },
      after: {
        roundEnd: [
          {
            guard: "enough loyal: another round",
            actions: [
              logAbsent,
              log("passed-on", (lieutenant) => ({
                round: lieutenant.round + 1,
                depth: lieutenant.depth,
                messages: relays(lieutenant).length,
                plan: lieutenant.round === 0 ? (lieutenant.tree.heard ?? RETREAT) : null,
              })),
              sendEach(relays),
              assign(({ round }) => ({ round: round + 1 })),
              restart("roundEnd"),
            ],
          },
          { guard: "most say attack", target: "attacking", actions: obey },
          { target: "retreating", actions: obey },
        ],
      },
    },
    attacking: {},
    retreating: {},
  },
});
