/**
 * One replicated key–value store that keeps two of three promises, as its mode says, and can be switched while it runs.
 *
 * **CP**: the multi-writer register of Attiya, Bar-Noy & Dolev 1995 in the form of Lynch & Shvartsman 1997. The replica that a
 * client asks coordinates: it queries a majority, then stores at a majority, a write under a higher tag, a read what
 * it is about to return. Any two majorities share a replica, so nobody goes back in time; without a majority it refuses.
 * **AP**: a replica answers from its own copy at once and sends `Replicate` afterwards; what is not acknowledged is kept as a
 * hint on disk and tried again (hinted handoff, DeCandia 2007 §4.6). Version vectors find concurrent writes; the knob
 * `conflicts` says what becomes of them. Whole sibling sets travel, so that merging is a join and needs no order.
 * **CA**: one site. The lowest id of the view is the primary, everybody else forwards; a write is acknowledged when the whole
 * view has it (Alsberg & Day 1976, with all copies synchronous). It assumes that silence means death, which a partition makes
 * false: the knob `silence` chooses between stopping and carrying on with a primary on each side.
 *
 * A replica coordinates one operation at a time; others wait in its queue, so that the chart shows the phase it is in.
 * Answering as a participant (`Query`, `Store`, `Replicate`, `Sync`) needs no phase and goes on in every mode, from one
 * durable representation of a key in all of them. What a crash must not undo is on disk before anybody is told of it.
 */
import type { Action, Received } from "#sdk";
import * as merging from "./merging.ts";
import type { Conflict } from "./merging.ts";
import type { ForwardReply, Replicate, Result, Sync } from "./messages.ts";
import * as site from "./one-site.ts";
import { dropHint, handOff, replicateMessage, writeLocally } from "./local-copy.ts";
import * as register from "./register.ts";
import * as requests from "./requests.ts";
import type { IncomingRequest } from "./requests.ts";
import { learnSettings } from "./settings.ts";
import { store } from "./setup.ts";
import { startState, type ReplicaContext } from "./state.ts";

const { broadcast, assign, log, persist, restart, send } = store;

const persistCopies = persist(({ copies }) => ({ copies }));
const persistWrite = persist(({ issued, copies, hints }) => ({ issued, copies, hints }));

// ── Operations ────────────────────────────────────────────────────────────────────────────────────────────────

/** The operation under way, as notes tell of it. */
function operationOf({ current }: ReplicaContext) {
  const { client, f, key, value } = current!.request;
  return { client, f, key, value };
}

const enqueue = [assign(requests.accept), persist(({ asked }) => ({ asked }))];
const begin = [...enqueue, assign(requests.takeNext)];

/** Answers the operation under way and is done with it. Both see the same state, so they agree. */
const answer = (result: (replica: ReplicaContext) => Result) => [
  send((replica) => requests.replyTo(replica.current!.request, result(replica))),
  assign((replica) => requests.finish(replica, result(replica))),
];

const answerStored = answer((replica) => requests.done(replica, replica.current!.versions ?? []));
const answerOwnCopy = answer((replica) =>
  requests.done(replica, merging.copyOf(replica, replica.current!.request.key)),
);
const giveUp = (reason: string) =>
  answer((replica) =>
    requests.notDone(replica, requests.outcomeWhenGivenUp(replica.current!), reason),
  );

const known = [
  {
    guard: "answered before",
    actions: send((replica, message: IncomingRequest) => {
      const request = requests.requestOf(message);
      return requests.replyTo(request, replica.answers[request.client]!.result);
    }),
  },
  { guard: "asked before" },
] as const;

const takeRequest = [...known, { actions: enqueue }];

/** Before a write: which versions stay beside it, since its client has not read them; or that it replaces several at once. */
const logSiblings = [
  log("unread", (replica) => {
    const unread = merging.unreadBy(replica, replica.current!.request).map(({ value }) => value);
    return unread.length > 0 ? { ...operationOf(replica), siblings: unread } : null;
  }),
  log("merged", (replica) => {
    const { request } = replica.current!;
    const own = merging.copyOf(replica, request.key).map(({ value }) => value);
    const all = own.length > 1 && merging.unreadBy(replica, request).length === 0;
    return all ? { ...operationOf(replica), siblings: own } : null;
  }),
];

const readHere = { actions: [...begin, ...answerOwnCopy] };

/** AP: done here and now; the others hear of it afterwards. */
const writeHere = {
  actions: [
    ...begin,
    ...logSiblings,
    assign(writeLocally),
    persistWrite,
    broadcast((replica) => ({
      to: replica.peers,
      message: replicateMessage(replica, replica.current!.request.key),
    })),
    ...answerOwnCopy,
  ],
};

// ── What others bring ─────────────────────────────────────────────────────────────────────────────────────────

/** What becomes of writes that did not know of each other: one of them is lost, or all stay. */
const logConflict = (outcome: "write-lost" | "conflict") =>
  log(outcome, (replica, brought: Received<Replicate | Sync>) => {
    const conflicts = conflictsIn(replica, brought);
    const isLossy = conflicts.some(({ lost }) => lost.length > 0);
    return isLossy === (outcome === "write-lost") ? { conflicts, from: brought.from } : null;
  });
const logConflicts = [logConflict("write-lost"), logConflict("conflict")];

function conflictsIn(replica: ReplicaContext, brought: Replicate | Sync): readonly Conflict[] {
  return "copies" in brought
    ? merging.conflictsBetween(replica, brought)
    : [merging.conflictBetween(replica, brought)!];
}

/** Takes versions of one key, and says so. */
const takeVersions = <E>(reply: Action<E>) => [
  { guard: "brings nothing new", actions: reply } as const,
  {
    guard: "conflicts with own copy",
    actions: [...logConflicts, assign(merging.take), persistCopies, reply],
  } as const,
  { actions: [assign(merging.take), persistCopies, reply] },
];

// ── What is asked of others, and again while they do not answer ───────────────────────────────────────────────

const sendQuery = broadcast((replica) => ({
  to: replica.peers.filter((peer) => !(peer in replica.current!.copies)),
  message: register.queryMessage(replica),
}));
const sendStore = broadcast((replica) => ({
  to: (replica.mode === "CA" ? replica.view : replica.peers).filter(
    (peer) => peer !== replica.id && !replica.current!.stored.includes(peer),
  ),
  message: register.storeMessage(replica),
}));
const sendSync = broadcast((replica) => ({
  to: replica.view.filter((peer) => peer !== replica.id && !replica.sync!.answered.includes(peer)),
  message: site.syncMessage(replica),
}));
const forwardToPrimary = send((replica) => ({
  to: replica.current!.primary!,
  message: site.forwardMessage(replica),
}));
const sendHeartbeat = broadcast(({ peers }) => ({ to: peers, message: { type: "Heartbeat" } }));

const again = (sendAction: typeof sendQuery) => ({
  resendInterval: { actions: [sendAction, restart("resendInterval")] },
});

const ready = { guard: "operation waiting", target: "coordinating" } as const;

/** CA: another primary's copies, and the own ones in return. */
const takeSync = [
  assign(merging.takeAll),
  persistCopies,
  send(({ copies }, { from, round }: Received<Sync>) => ({
    to: from,
    message: { type: "SyncReply", round, copies },
  })),
];

/** Everything open is answered before the store works another way. */
const switchOver = [store.sendEach(requests.answersAtSwitch), assign(learnSettings), persistWrite];

/** A replica of the store. `config` of its node is `StoreTimes`. */
export const replica = store.machine({
  id: "store",
  context: ({ input }) => startState(input),
  initial: "starting",
  on: {
    settings: [
      { guard: "to CP", target: ".CP", actions: switchOver },
      { guard: "to AP", target: ".AP", actions: switchOver },
      { guard: "to CA", target: ".CA", actions: switchOver },
      { actions: [assign(learnSettings), persistWrite] },
    ],
    Read: takeRequest,
    Write: takeRequest,
    Forward: takeRequest,
    Query: {
      actions: send((replica, { from, client, op, key }) => ({
        to: from,
        message: { type: "QueryReply", client, op, versions: merging.copyOf(replica, key) },
      })),
    },
    Store: takeVersions(
      send((_, { from, client, op }) => ({
        to: from,
        message: { type: "StoreReply", client, op },
      })),
    ),
    Replicate: takeVersions(
      send((_, { from, key, versions }) => ({
        to: from,
        message: { type: "Ack", key, tags: versions.map(({ tag }) => tag) },
      })),
    ),
    Ack: { guard: "has it all", actions: [assign(dropHint), persist(({ hints }) => ({ hints }))] },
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
        serving: { always: ready },
        /** It serves all the same: it only shows that it has just had to refuse. */
        refusing: {
          always: ready,
          after: { grudge: { target: "serving", actions: assign(() => ({ refusal: null })) } },
        },
        coordinating: {
          initial: "querying",
          entry: assign(requests.takeNext),
          after: {
            patience: {
              target: "refusing",
              actions: [
                log("refused", (context) => ({
                  ...operationOf(context),
                  outcome: requests.outcomeWhenGivenUp(context.current!),
                  heard: Object.keys(context.current!.copies),
                  stored: context.current!.stored,
                })),
                ...giveUp("no majority answered"),
              ],
            },
          },
          states: {
            querying: {
              entry: sendQuery,
              always: [
                {
                  guard: "read without write-back",
                  target: "#store.CP.serving",
                  actions: answer((context) =>
                    requests.done(context, register.newestFound(context)),
                  ),
                },
                {
                  guard: "read finds old copies",
                  target: "storing",
                  actions: log("read-repair", (context) => ({
                    ...operationOf(context),
                    value: register.newestFound(context)[0]?.value ?? null,
                    behind: register.behind(context),
                  })),
                },
                { guard: "query majority", target: "storing" },
              ],
              after: again(sendQuery),
              on: {
                QueryReply: { guard: "about this operation", actions: assign(register.recordCopy) },
              },
            },
            storing: {
              entry: [assign(register.beginStoring), persistWrite, sendStore],
              always: {
                guard: "store majority",
                target: "#store.CP.serving",
                actions: answerStored,
              },
              after: again(sendStore),
              on: {
                StoreReply: {
                  guard: "about this operation",
                  actions: assign(register.recordStored),
                },
              },
            },
          },
        },
      },
    },
    AP: {
      initial: "serving",
      on: {
        Read: [...known, readHere],
        Write: [...known, writeHere],
        // Sent on before the store was switched over.
        Forward: [...known, { guard: "asks to read", ...readHere }, writeHere],
      },
      states: {
        serving: { always: { guard: "hints pending", target: "handingOff" } },
        handingOff: {
          always: { guard: "no hints", target: "serving" },
          after: {
            hintInterval: {
              actions: [
                log("handing-off", ({ hints }) => ({ hints })),
                store.sendEach(handOff),
                restart("hintInterval"),
              ],
            },
          },
        },
      },
    },
    CA: {
      initial: "backup",
      entry: [assign(site.enterCA), sendHeartbeat],
      on: {
        Heartbeat: { actions: assign(site.markAlive) },
        Sync: [
          {
            guard: "conflicts with own copies",
            actions: [assign(site.markAlive), ...logConflicts, ...takeSync],
          },
          { actions: [assign(site.markAlive), ...takeSync] },
        ],
      },
      after: {
        heartbeatInterval: [
          {
            guard: "gives somebody up",
            actions: [
              assign(site.refreshView),
              log("view-changed", ({ view, silent }) => ({ view, silent })),
              sendHeartbeat,
              restart("heartbeatInterval"),
            ],
          },
          { actions: [assign(site.refreshView), sendHeartbeat, restart("heartbeatInterval")] },
        ],
      },
      states: {
        backup: {
          always: [
            { guard: "somebody is silent", target: "refusing" },
            { guard: "is primary", target: "primary" },
            { guard: "operation waiting", target: "forwarding" },
          ],
        },
        forwarding: {
          entry: [
            assign(requests.takeNext),
            assign((context) => ({
              current: { ...context.current!, primary: site.primaryOf(context) },
            })),
            forwardToPrimary,
          ],
          after: {
            ...again(forwardToPrimary),
            forwardPatience: {
              target: "backup",
              actions: [
                log("primary-silent", (context) => ({
                  ...operationOf(context),
                  primary: context.current!.primary,
                  outcome: requests.outcomeWhenGivenUp(context.current!),
                })),
                ...giveUp("the primary does not answer"),
              ],
            },
          },
          on: {
            ForwardReply: {
              guard: "about this operation",
              target: "backup",
              actions: [
                send(({ current }, { result }: ForwardReply) =>
                  requests.replyTo(current!.request, result),
                ),
                assign((context, { result }: ForwardReply) => requests.finish(context, result)),
              ],
            },
          },
        },
        primary: {
          always: [
            { guard: "somebody is silent", target: "refusing" },
            { guard: "is not primary", target: "backup" },
            { guard: "view not compared", target: "comparing" },
            {
              guard: "read waiting",
              actions: [assign(requests.takeNext), ...answerOwnCopy],
            },
            { guard: "write waiting", target: "storing" },
          ],
        },
        comparing: {
          entry: [assign(site.beginSync), sendSync],
          always: [
            { guard: "somebody is silent", target: "refusing" },
            { guard: "is not primary", target: "backup" },
            {
              guard: "copies agree",
              target: "primary",
              actions: [
                assign(() => ({ synced: true, sync: null })),
                log("primary", ({ view }) => ({ view })),
              ],
            },
            { guard: "copies differed", target: "comparing", reenter: true },
          ],
          after: again(sendSync),
          on: {
            SyncReply: [
              {
                guard: "round answered with conflicts",
                actions: [...logConflicts, assign(site.recordSync), persistCopies],
              },
              { guard: "of this round", actions: [assign(site.recordSync), persistCopies] },
            ],
          },
        },
        storing: {
          entry: [
            assign(requests.takeNext),
            ...logSiblings,
            assign(site.beginPrimaryWrite),
            persistWrite,
            sendStore,
          ],
          always: {
            guard: "stored by the whole view",
            target: "primary",
            actions: answerStored,
          },
          after: {
            ...again(sendStore),
            patience: {
              target: "primary",
              actions: [
                log("not-everybody", (context) => ({
                  ...operationOf(context),
                  missing: context.view.filter((id) => !context.current!.stored.includes(id)),
                })),
                ...giveUp("not every copy answered"),
              ],
            },
          },
          on: {
            StoreReply: { guard: "about this operation", actions: assign(register.recordStored) },
          },
        },
        refusing: {
          entry: log("store-stops", ({ silent }) => ({ silent })),
          always: [
            { guard: "everybody answers", target: "backup" },
            {
              guard: "operation waiting",
              actions: [
                assign(requests.takeNext),
                log("refused-stopped", (context) => ({
                  ...operationOf(context),
                  silent: context.silent,
                })),
                ...answer((context) =>
                  requests.notDone(context, "fail", `no word from ${context.silent.join(", ")}`),
                ),
              ],
            },
          ],
          exit: log("store-resumes", () => ({})),
        },
      },
    },
  },
});
