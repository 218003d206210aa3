/**
 * A member of a SWIM group (Das, Gupta & Motivala 2002). In each protocol period, it pings one other member. If no ack
 * arrives within a round trip, it asks k others to ping for it. If there is still no ack at the end of the period, it
 * suspects the target and piggybacks that update on its pings and acks. A member that learns it's suspected refutes
 * the suspicion by raising its incarnation number. A suspect that doesn't do so before the suspicion timeout is
 * confirmed as failed.
 *
 * This is SWIM+Inf.+Susp. from §5, with the round-robin order of §4.3, a fixed set of member names, and three
 * additions from practice:
 * - Every message carries the sender's status and any suspicion of the receiver (Lifeguard's “buddy system,” 2017), so
 *   the ack to a probe brings the refutation.
 * - A member that was wrongly confirmed as failed rejoins with a higher `life` number, which the paper doesn't have.
 * - Once per round, a member pings one failed member (Serf's reconnect), so that the two sides of a partition can
 *   merge.
 */
import { protocol, ruleOn, type Received } from "#sdk";
import type { Ack, SwimMessage } from "./messages.ts";
import type { logEvents } from "./text.ts";
import { INCARNATION, INDIRECT_PROBE, protocolPeriod, SUSPICION } from "./parameters.ts";
import * as state from "./state.ts";
import { isAwaited, isSilent, type MemberContext } from "./state.ts";

const mayRefute = (member: MemberContext, { updates }: SwimMessage) =>
  ruleOn(member.settings, INCARNATION) && state.isSuspected(member, updates);

const { machine, action } = protocol<SwimMessage, typeof logEvents, MemberContext>()({
  initialContext: state.initialContext,
  durable: ["life"],
  guards: {
    "incarnation: suspected": mayRefute,
    awaited: isAwaited,
    "awaited, incarnation: suspected": (member, ack: Received<Ack>) =>
      isAwaited(member, ack) && mayRefute(member, ack),
    "indirect probe: others to ask": ({ probe, settings }) =>
      probe !== null && !probe.knock && ruleOn(settings, INDIRECT_PROBE),
    "suspicion: no answer": (member) => ruleOn(member.settings, SUSPICION) && isSilent(member),
    "no suspicion: no answer": (member) => !ruleOn(member.settings, SUSPICION) && isSilent(member),
    "no one to ping": ({ probe }) => probe === null,
  },
  delays: {
    firstPeriod: state.untilFirstPeriod,
    protocolPeriod: ({ settings }) => protocolPeriod(settings),
    ackTimeout: ({ config }) => config.ackTimeout,
  },
});

/**
 * Returns an action that handles a message. If `refutes` is set, it answers a suspicion by raising the incarnation
 * number.
 */
const receive = (refutes: boolean) =>
  action((node, message: Received<SwimMessage>) => state.receive(node, message, refutes));

const received = [
  { guard: "incarnation: suspected", actions: receive(true) },
  { actions: receive(false) },
] as const;

/** The transitions for the ack that the current probe is waiting for. */
const awaited = [
  { guard: "awaited, incarnation: suspected", target: "answered", actions: receive(true) },
  { guard: "awaited", target: "answered", actions: receive(false) },
] as const;

const nextPeriod = {
  target: "period",
  reenter: true,
  actions: action(state.nextPeriod),
} as const;

/** The member's statechart. Its node's `config` is a `MemberConfig`. */
export const memberNode = machine({
  id: "member",
  entry: action(state.join),
  initial: "joining",
  on: {
    Ping: received,
    PingReq: received,
    Ack: received,
    SuspicionTimeout: { actions: action(state.expireSuspicions) },
  },
  states: {
    joining: { after: { firstPeriod: nextPeriod } },
    period: {
      initial: "pinging",
      after: {
        // A silent member is suspected, or declared failed, at the end of the period.
        protocolPeriod: [
          { guard: "suspicion: no answer", ...nextPeriod },
          { guard: "no suspicion: no answer", ...nextPeriod },
          nextPeriod,
        ],
      },
      states: {
        pinging: {
          always: { guard: "no one to ping", target: "answered" },
          on: { Ack: awaited },
          after: {
            ackTimeout: [
              {
                guard: "indirect probe: others to ask",
                target: "requesting",
                actions: action(state.probeIndirectly),
              },
              { target: "unanswered" },
            ],
          },
        },
        requesting: { on: { Ack: awaited } },
        unanswered: { on: { Ack: awaited } },
        answered: {},
      },
    },
  },
});
