/**
 * A member of a group that watches itself (SWIM: Das, Gupta & Motivala 2002). Once in a protocol period each member pings one other. If no
 * acknowledgement comes within a round trip, it asks k others to ping in its place. If that brings none before the period is over, it
 * suspects the member, and tells the others so by letting a rumour ride on its pings and acknowledgements. A member that hears itself
 * suspected raises its incarnation number and lets that ride along, too: it overrides the suspicion. A member that is suspected for longer
 * than the suspicion time-out is confirmed as failed.
 *
 * This is SWIM+Inf.+Susp. of the paper's §5 with the round-robin order of §4.3, and three things from practice. Each message says how its
 * sender is, and tells its receiver what it is suspected of (Lifeguard's “buddy system”, 2017): so a probe that is answered brings the
 * refutation. A member that was confirmed as failed and is not joins again in another life, for which the paper has no word. And once in a
 * round one of those confirmed as failed is pinged (Serf's reconnect): two halves of a group find each other again. Everybody's name is
 * known from the start.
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
    "nobody to ping": ({ probe }) => probe === null,
  },
  delays: {
    firstPeriod: state.untilFirstPeriod,
    protocolPeriod: ({ settings }) => protocolPeriod(settings),
    ackTimeout: ({ config }) => config.ackTimeout,
  },
});

/** Takes in a message. `refutes`: what it says of its receiver is answered by a higher incarnation number. */
const receive = (refutes: boolean) =>
  action((node, message: Received<SwimMessage>) => state.receive(node, message, refutes));

const received = [
  { guard: "incarnation: suspected", actions: receive(true) },
  { actions: receive(false) },
] as const;

/** In the states that wait for this period's member. */
const awaited = [
  { guard: "awaited, incarnation: suspected", target: "answered", actions: receive(true) },
  { guard: "awaited", target: "answered", actions: receive(false) },
] as const;

const nextPeriod = {
  target: "period",
  reenter: true,
  actions: action(state.nextPeriod),
} as const;

/** A member. `config` of its node is `MemberConfig`. */
export const memberNode = machine({
  id: "member",
  entry: action(state.join),
  initial: "joining",
  on: {
    Ping: received,
    PingReq: received,
    Ack: received,
    SuspicionTimeout: { actions: action(state.timeOut) },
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
          always: { guard: "nobody to ping", target: "answered" },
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
