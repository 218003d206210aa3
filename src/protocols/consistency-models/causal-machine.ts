/**
 * A replica of the causal store: causal memory (Ahamad, Neiger, Burns, Kohli & Hutto 1995). It reads and writes the copy at hand and answers
 * at once; each write goes to everybody with what its origin had seen, and takes effect elsewhere after all of that. Two writes that do not
 * know of each other take effect in the order in which they come, which may be another one at another replica: nobody has promised that
 * copies converge. (COPS, Lloyd et al. 2011, adds that promise.)
 */
import {
  listProtocol,
  ruleOn,
  type ClientReply,
  type ClientRequest,
  type Received,
  type BootEvent,
} from "#sdk";
import * as causality from "./causality.ts";
import { readiness, unacknowledged, type CausalContext } from "./causality.ts";
import type { CausalUpdate, ReplicaMessage } from "./messages.ts";
import type { logEvents } from "./text.ts";
import { answering, CAUSAL_DELIVERY, isRead, replyTo, requestGuards } from "./store.ts";

const isEarly = ({ seen }: CausalContext, update: CausalUpdate) =>
  readiness(seen, update) === "early";

const builder = listProtocol<
  CausalContext,
  typeof logEvents,
  ReplicaMessage | ClientRequest | ClientReply
>()({
  guards: {
    ...requestGuards,
    "a read": isRead,
    "has taken effect": ({ seen }, update: CausalUpdate) => readiness(seen, update) === "copy",
    "causal-delivery: lacks causes": (replica, update: CausalUpdate) =>
      ruleOn(replica, CAUSAL_DELIVERY) && isEarly(replica, update),
    "lacks causes": isEarly,
    "somebody lacks a write": ({ outbox }) => outbox.length > 0,
    "everybody has all": ({ outbox }) => outbox.length === 0,
  },
  delays: { resend: ({ config }) => config.resend },
});
const { broadcast, assign, log, send, sendEach } = builder;

const persist = builder.persist(({ copies, answered, seen, outbox }) => ({
  copies,
  answered,
  seen,
  outbox,
}));
const reply = send(replyTo);

// An update may wait in memory; when it came is no part of it.
const receive = assign((replica, { monotonic: _monotonic, ...update }: Received<CausalUpdate>) =>
  causality.receiveCausal(replica, update),
);

/** Before it is received. */
const withoutCauses = ({ seen }: CausalContext, update: CausalUpdate) => {
  const { key, value, origin } = update;
  return { key, value, origin, missing: causality.missingCauses(seen, update) };
};

const sendAgain = [
  log("writes-again", (replica) => {
    const gone = unacknowledged(replica);
    if (gone.length === 0) return null;
    return {
      to: [...new Set(gone.map(({ to }) => to))],
      writes: [...new Set(gone.map(({ message }) => `${message.origin}.${message.number}`))],
    };
  }),
  sendEach(unacknowledged),
  assign(({ seen, id }) => ({ looked: seen[id] ?? 0 })),
] as const;

/** A replica of the causal store. `config` of its node is `ReplicaConfig`. */
export const causalReplica = builder.machine({
  id: "replica",
  context: ({ input }) => causality.initialCausalContext(input),
  entry: log("woke", (_, { input }: BootEvent) => ("seen" in input.disk ? {} : null)),
  initial: "settled",
  on: {
    ClientRequest: [
      { guard: "older than answered" },
      { guard: "answered before", actions: reply },
      { guard: "a read", actions: [assign(answering), persist, reply] },
      {
        actions: [
          assign(causality.writeCausally),
          persist,
          log("written", ({ outbox }) => outbox.at(-1)!),
          reply,
          broadcast(({ peers, outbox }) => ({ to: peers, message: outbox.at(-1)! })),
        ],
      },
    ],
    CausalUpdate: [
      {
        guard: "has taken effect",
        actions: builder.reply(({ seen }) => ({ type: "Acknowledge", seen })),
      },
      {
        guard: "causal-delivery: lacks causes",
        actions: [log("lacks-causes", withoutCauses), receive],
      },
      { guard: "lacks causes", actions: [log("too-early", withoutCauses), receive, persist] },
      {
        actions: [
          receive,
          persist,
          log("took-effect", ({ latest }) => (latest.length === 0 ? null : { what: latest })),
          // Everybody hears of it whose write has taken effect.
          sendEach(({ latest, seen }) =>
            [...new Set(latest.map(({ origin }) => origin))].map((to) => ({
              to,
              message: { type: "Acknowledge", seen },
            })),
          ),
        ],
      },
    ],
    Acknowledge: { actions: [assign(causality.learn), persist] },
  },
  states: {
    settled: { always: { guard: "somebody lacks a write", target: "spreading" } },
    spreading: {
      always: { guard: "everybody has all", target: "settled" },
      after: { resend: { target: "spreading", reenter: true, actions: sendAgain } },
    },
  },
});
