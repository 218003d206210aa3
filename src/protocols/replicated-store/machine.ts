/**
 * A replicated key-value store with three modes. The user can switch between them during a run.
 *
 * **CP** is the multi-writer register of Attiya, Bar-Noy, and Dolev (1995), in the form of Lynch and Shvartsman (1997).
 * The replica that receives a request coordinates it: it queries a majority and then stores a value at a majority. A
 * write stores its value under a higher tag, and a read stores the value that it's about to return. Any two majorities
 * share a replica, so no read returns an older value than an earlier one did. Without a majority, the replica refuses.
 *
 * **AP** responds from the local copy and sends `Replicate` afterward. An unacknowledged write stays on disk as a hint
 * and is resent (hinted handoff, DeCandia 2007, section 4.6). Version vectors detect concurrent writes, and the
 * `conflicts` setting resolves them. Messages carry all of a key's siblings, so their order doesn't matter.
 *
 * **CA** is synchronous primary-backup replication (Alsberg and Day 1976). The lowest ID in the view is the primary, and
 * a write is acknowledged once the whole view has it. The `silence` setting decides whether a replica that can't hear
 * another one stops serving or drops it from the view.
 *
 * A replica coordinates one operation at a time, so that the chart shows that operation's phase. It answers other
 * replicas' requests in any phase, and all modes share the same data on disk.
 */
import type { Action } from "#sdk";
import * as act from "./actions.ts";
import { store } from "./setup.ts";

/** The transitions that catch a request that this replica has already received. */
const duplicates = [
  { guard: "already answered", actions: act.repeatResponse },
  { guard: "already received" },
] as const;

const queueRequest = [...duplicates, { actions: act.enqueue }];
const localRead = { actions: [act.enqueue, act.takeNext, act.respondWithOwnCopy] };
const localWrite = {
  actions: [act.enqueue, act.takeNext, act.writeAndReplicate, act.respondWithOwnCopy],
};
const switchMode = [act.abandonRequests, act.applySettings];
const coordinateNext = { guard: "operation waiting", target: "coordinating" } as const;
const countStored = { guard: "about this operation", actions: act.recordStored } as const;
const stopServing = { guard: "a replica is silent", target: "refusing" } as const;

/** Returns the timer that repeats `send` for as long as the replica stays in the same state. */
const resending = (send: Action<unknown>) => ({
  resendInterval: { actions: [send, store.restartTimer("resendInterval")] },
});

/** A replica of the store. Its node's `config` must be a `StoreTimes`. */
export const replica = store.machine({
  id: "store",
  initial: "starting",
  on: {
    settings: [
      { guard: "to CP", target: ".CP", actions: switchMode },
      { guard: "to AP", target: ".AP", actions: switchMode },
      { guard: "to CA", target: ".CA", actions: switchMode },
      { actions: act.applySettings },
    ],
    Read: queueRequest,
    Write: queueRequest,
    Forward: queueRequest,
    Query: { actions: act.answerQuery },
    Store: { actions: act.acceptStore },
    Replicate: { actions: act.acceptReplicate },
    Ack: { guard: "covers the hint", actions: act.forgetHint },
  },
  states: {
    starting: {
      always: [
        { guard: "set to CP", target: "CP" },
        { guard: "set to AP", target: "AP" },
        { target: "CA" },
      ],
    },
    CP: {
      initial: "serving",
      states: {
        serving: { always: coordinateNext },
        // The replica still serves requests in this state, which only shows that it just refused one.
        refusing: {
          always: coordinateNext,
          after: { refusalNotice: { target: "serving", actions: act.clearRefusal } },
        },
        coordinating: {
          initial: "querying",
          entry: act.takeNext,
          after: { patience: { target: "refusing", actions: act.refuseWithoutMajority } },
          states: {
            querying: {
              entry: act.sendQuery,
              always: [
                {
                  guard: "read without write-back",
                  target: "#store.CP.serving",
                  actions: act.respondWithNewest,
                },
                { guard: "read finds old copies", target: "storing", actions: act.logReadRepair },
                { guard: "query majority", target: "storing" },
              ],
              after: resending(act.sendQuery),
              on: { QueryReply: { guard: "about this operation", actions: act.recordCopy } },
            },
            storing: {
              entry: [act.beginStoring, act.sendStore],
              always: {
                guard: "store majority",
                target: "#store.CP.serving",
                actions: act.respondWithStored,
              },
              after: resending(act.sendStore),
              on: { StoreReply: countStored },
            },
          },
        },
      },
    },
    AP: {
      initial: "serving",
      on: {
        Read: [...duplicates, localRead],
        Write: [...duplicates, localWrite],
        // Another replica may have forwarded a request just before the mode changed.
        Forward: [...duplicates, { guard: "is a read", ...localRead }, localWrite],
      },
      states: {
        serving: { always: { guard: "hints pending", target: "handingOff" } },
        handingOff: {
          always: { guard: "no hints", target: "serving" },
          after: { hintInterval: { actions: act.resendHints } },
        },
      },
    },
    CA: {
      initial: "backup",
      entry: act.enterCA,
      on: {
        Heartbeat: { actions: act.markAlive },
        Sync: { actions: [act.markAlive, act.acceptSync] },
      },
      after: { heartbeatInterval: { actions: act.sendHeartbeat } },
      states: {
        backup: {
          always: [
            stopServing,
            { guard: "is primary", target: "primary" },
            { guard: "operation waiting", target: "forwarding" },
          ],
        },
        forwarding: {
          entry: [act.takeNext, act.choosePrimary, act.forward],
          after: {
            ...resending(act.forward),
            forwardPatience: { target: "backup", actions: act.giveUpOnPrimary },
          },
          on: {
            ForwardReply: {
              guard: "about this operation",
              target: "backup",
              actions: act.relayResponse,
            },
          },
        },
        primary: {
          always: [
            stopServing,
            { guard: "is not primary", target: "backup" },
            { guard: "view not compared", target: "comparing" },
            { guard: "read waiting", actions: [act.takeNext, act.respondWithOwnCopy] },
            { guard: "write waiting", target: "storing" },
          ],
        },
        comparing: {
          entry: [act.beginSync, act.sendSync],
          always: [
            stopServing,
            { guard: "is not primary", target: "backup" },
            { guard: "copies agree", target: "primary", actions: act.becomePrimary },
            { guard: "copies differed", target: "comparing", reenter: true },
          ],
          after: resending(act.sendSync),
          on: { SyncReply: { guard: "about this round", actions: act.recordSync } },
        },
        storing: {
          entry: [act.takeNext, act.beginPrimaryWrite, act.sendStore],
          always: {
            guard: "stored by the whole view",
            target: "primary",
            actions: act.respondWithStored,
          },
          after: {
            ...resending(act.sendStore),
            patience: { target: "primary", actions: act.giveUpOnBackups },
          },
          on: { StoreReply: countStored },
        },
        refusing: {
          entry: act.logStop,
          always: [
            { guard: "no replica is silent", target: "backup" },
            { guard: "operation waiting", actions: [act.takeNext, act.refuseWhileStopped] },
          ],
          exit: act.logResume,
        },
      },
    },
  },
});
