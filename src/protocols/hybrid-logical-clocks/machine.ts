/**
 * A replica of a register in which the last writer wins. It answers clients from its own copy at once, stamps what they write, and
 * spreads it afterwards; of two versions the one with the later timestamp stays, the same everywhere. So all depends on what “later” means.
 *
 * Rule `hybrid-clock` on, a timestamp is the replica’s hybrid logical clock (Kulkarni et al. 2014, Figure 5): events are the receipt of a
 * message and the sending of what follows from it, and every message bears the timestamp of its sending. Messages that go in one step
 * are one event, and a write bears the timestamp of the step that sends it. Off, a timestamp is what the physical clock shows.
 *
 * Everything is on disk before anybody is told of it. What is not confirmed goes again; a client’s request is done once however often it
 * comes, so that a late copy of an old write is no new write with a new timestamp.
 */
import { listProtocol, type CommonEvent, type Received, type BootEvent } from "#sdk";
import type { Read, Replicate, StoreMessage, Write } from "./messages.ts";
import type { logEvents } from "./text.ts";
import * as state from "./state.ts";
import { HYBRID_CLOCK, isHybrid, replicateOf, unconfirmed, type ReplicaContext } from "./state.ts";

type Request = Received<Read | Write>;

const builder = listProtocol<ReplicaContext, typeof logEvents, StoreMessage>()({
  guards: {
    // Neither the one answered last nor an older one that the network has kept.
    "asked for the first time": ({ answered }, { from, op }: Request) =>
      op > (answered[from]?.op ?? 0),
    // The answer may have been lost.
    "answered before": ({ answered }, { from, op }: Request) => op === answered[from]?.op,
    "somebody has not confirmed": (replica) => unconfirmed(replica).length > 0,
    "all confirmed": (replica) => unconfirmed(replica).length === 0,
  },
  delays: { resend: ({ config }) => config.resend },
});
const { assign, log, reply, sendEach } = builder;

const persist = builder.persist(state.durablePart);
const tick = assign(state.tickForSending);

/** Whether the rule that makes timestamps hybrid has just been switched on. */
const enablesHybrid = (
  replica: ReplicaContext,
  { settings }: Extract<CommonEvent, { type: "settings" }>,
) => settings.rules[HYBRID_CLOCK] !== false && !isHybrid(replica);

/** The note says what the clock was, and what it becomes. */
const receipt = (hybrid: boolean) => (replica: ReplicaContext, message: Received<StoreMessage>) => {
  if (isHybrid(replica) !== hybrid) return null;
  const { clock, pt, leader } = state.receiptOf(replica, message);
  return { from: message.from, pt, own: replica.clock, at: message.at, leader, ...clock };
};
const receive = [
  log("received", receipt(true)),
  log("read-the-clock", receipt(false)),
  assign(state.receive),
];

const answer = reply(({ answered, clock }, { from }: Request) => ({
  ...{ type: "Reply", ...answered[from]!, at: clock },
}));

const answerDuplicate = [
  { guard: "answered before", actions: [...receive, tick, persist, answer] },
  // Its client has long given it up.
  { actions: [...receive, persist] },
] as const;

/** A replica. `config` of its node is `ReplicaConfig`. */
export const replicaNode = builder.machine({
  id: "replica",
  context: ({ input }) => state.initialContext(input),
  entry: log("woke", ({ clock }, { input }: BootEvent) =>
    input.disk["clock"] === undefined ? null : clock,
  ),
  initial: "settled",
  on: {
    settings: {
      actions: [
        log("adopted", (replica, event: Extract<CommonEvent, { type: "settings" }>) =>
          enablesHybrid(replica, event) ? state.adoptHybrid(replica) : null,
        ),
        assign((replica, event: Extract<CommonEvent, { type: "settings" }>) =>
          enablesHybrid(replica, event) ? { clock: state.adoptHybrid(replica) } : {},
        ),
        ...builder.applySettings(),
        persist,
      ],
    },
    Write: [
      {
        guard: "asked for the first time",
        actions: [
          ...receive,
          tick,
          log("written", (replica, message) => state.winner(state.written(replica, message))),
          log("overruled", (replica, message) => state.loser(state.written(replica, message))),
          assign(state.write),
          persist,
          // To everybody, if the client’s write is what stands now.
          sendEach((replica, { from, op, key }) => {
            const current = replica.registers[key];
            return current?.client === from && current.op === op
              ? replica.peers.map((to) => ({ to, message: replicateOf(replica, key) }))
              : [];
          }),
          answer,
        ],
      },
      ...answerDuplicate,
    ],
    Read: [
      {
        guard: "asked for the first time",
        actions: [...receive, tick, assign(state.read), persist, answer],
      },
      ...answerDuplicate,
    ],
    Replicate: {
      actions: [
        ...receive,
        tick,
        log("took", (replica, message: Replicate) =>
          state.winner(state.compareWithStored(replica, message)),
        ),
        log("kept", (replica, message: Replicate) =>
          state.loser(state.compareWithStored(replica, message)),
        ),
        assign(state.merge),
        persist,
        reply(({ clock }, { key, version }: Replicate) => ({
          ...{ type: "Ack", key, version, at: clock },
        })),
      ],
    },
    Ack: { actions: [...receive, assign(state.acknowledged), persist] },
  },
  states: {
    settled: { always: { guard: "somebody has not confirmed", target: "spreading" } },
    spreading: {
      always: { guard: "all confirmed", target: "settled" },
      after: {
        resend: {
          actions: [
            log("sent-again", (replica) => ({
              to: [...new Set(unconfirmed(replica).map(([peer]) => peer))],
            })),
            tick,
            persist,
            sendEach((replica) =>
              unconfirmed(replica).map(([to, key]) => ({ to, message: replicateOf(replica, key) })),
            ),
            builder.restart("resend"),
          ],
        },
      },
    },
  },
});
