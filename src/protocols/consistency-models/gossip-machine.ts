/**
 * A replica of the eventual and of the weak store. It reads and writes the copy at hand and answers at once; each write goes to everybody,
 * once, and may be lost or overtaken.
 *
 * **Eventual** (Terry et al. 1995; Vogels 2009): of two writes the one with the later stamp stays, everywhere; and every now and then a
 * replica compares all that it has with another one, drawn by lot, so that what was lost is made up for (Demers et al. 1987).
 * **Weak**: neither. Whatever comes last stays, and what is lost is lost.
 */
import {
  between,
  compareTags,
  drawAgain,
  listProtocol,
  pick,
  type ClientReply,
  type ClientRequest,
  type Received,
  type BootEvent,
} from "#sdk";
import * as gossip from "./gossip.ts";
import type { GossipContext } from "./gossip.ts";
import type { Compare, Newer, Update, ReplicaMessage } from "./messages.ts";
import type { logEvents } from "./text.ts";
import { answering, isRead, replyTo, requestGuards } from "./store.ts";

const builder = listProtocol<
  GossipContext,
  typeof logEvents,
  ReplicaMessage | ClientRequest | ClientReply
>()({
  guards: {
    ...requestGuards,
    "a read": isRead,
    "takes its place": gossip.replaces,
    "anti-entropy": gossip.repairs,
    "no anti-entropy": (replica) => !gossip.repairs(replica),
  },
  delays: { round: ({ config }, random) => between(random, config.roundLow, config.roundHigh) },
});
const { broadcast, assign, log, send } = builder;

const persist = builder.persist(({ copies, answered }) => ({ copies, answered }));
const reply = send(replyTo);

/** What has just been written. */
const newest = ({ latest }: GossipContext) => Object.entries(latest)[0]!;

/** Before it is taken in. `older`: whether it bears an older stamp than what it replaces. */
const replacement =
  (older: boolean) =>
  ({ copies }: GossipContext, { key, copy, from }: Received<Update>) => {
    const here = copies[key];
    const isOlder = here !== undefined && compareTags(copy.stamp, here.stamp) < 0;
    return isOlder === older ? { key, value: copy.value, before: here?.value ?? null, from } : null;
  };

const takeAll = [
  assign((replica, { copies }: Compare | Newer) => gossip.mergeCopies(replica, copies)),
  persist,
  log("made-up", ({ latest }, { from }: Received<Compare | Newer>) => {
    const what = Object.entries(latest).map(([key, { value }]) => ({ key, value }));
    return what.length === 0 ? null : { from, what };
  }),
] as const;

/** A replica of the eventual or the weak store. `config` of its node is `ReplicaConfig`. */
export const gossipReplica = builder.machine({
  id: "replica",
  context: ({ input }) => gossip.initialGossipContext(input),
  entry: log("woke", (_, { input }: BootEvent) => ("copies" in input.disk ? {} : null)),
  initial: "telling",
  on: {
    ClientRequest: [
      { guard: "older than answered" },
      { guard: "answered before", actions: reply },
      { guard: "a read", actions: [assign(answering), persist, reply] },
      {
        actions: [
          assign(gossip.writeLocally),
          persist,
          log("written-here", (replica) => {
            const [key, { value, stamp }] = newest(replica);
            return { key, value, counter: stamp.counter };
          }),
          reply,
          broadcast((replica) => {
            const [key, copy] = newest(replica);
            return { to: replica.peers, message: { type: "Update", key, copy } };
          }),
        ],
      },
    ],
    Update: [
      {
        guard: "takes its place",
        actions: [
          log("taken", replacement(false)),
          log("went-back", replacement(true)),
          assign((replica, { key, copy }: Update) => gossip.mergeCopies(replica, { [key]: copy })),
          persist,
        ],
      },
      {
        actions: log("older", ({ copies }, { key, copy, from }) => ({
          key,
          value: copy.value,
          stays: copies[key]!.value,
          from,
        })),
      },
    ],
    Compare: {
      actions: [
        ...takeAll,
        // What is newer here goes back.
        send((replica, { from, copies }) => {
          const newer = gossip.newerLocalCopies(replica, copies);
          return Object.keys(newer).length === 0
            ? null
            : { to: from, message: { type: "Newer", copies: newer } };
        }),
      ],
    },
    Newer: { actions: takeAll },
  },
  states: {
    telling: { always: { guard: "anti-entropy", target: "comparing" } },
    comparing: {
      always: { guard: "no anti-entropy", target: "telling" },
      after: {
        round: {
          target: "comparing",
          reenter: true,
          actions: send(({ copies, peers }, { random }) =>
            Object.keys(copies).length === 0
              ? null
              : { to: pick(drawAgain(random, 1), peers), message: { type: "Compare", copies } },
          ),
        },
      },
    },
  },
});
