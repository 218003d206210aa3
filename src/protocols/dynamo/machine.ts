/**
 * A node of a Dynamo-style store (DeCandia et al., “Dynamo: Amazon’s Highly Available Key-value Store”, SOSP 2007). Every key belongs to the
 * first N nodes of its preference list. Whichever node a client asks coordinates: it sends a read or a write to all N and answers as soon as R or
 * W of them have answered. A node that is left behind catches up: a read sends what it returns to those that showed something older (read repair),
 * and what a node did not acknowledge is kept for it and brought to it later (hinted handoff).
 *
 * The quorum is strict as long as only the N of a key’s home count. Where it is sloppy, other nodes stand in for those that are silent: §4.6 takes
 * the first N healthy ones. Healthy means here: it answers within a while, and the next on the list is asked in its place when it does not.
 *
 * This variant settles conflicts by timestamp, the last write wins (§6), so that versions have one order, as PBS assumes (Bailis et al. 2012);
 * Dynamo’s vector clocks are another lesson. A tag is the coordinator’s clock, but beyond everything that it has seen. The coordinator keeps its
 * hints itself and writes them to disk before it sends anything, where Dynamo leaves a write that its coordinator did not survive to
 * Merkle trees. It coordinates one operation at a time, so that the chart shows which; it acknowledges others meanwhile.
 */
import {
  listProtocol,
  ruleOn,
  type ClientRequest,
  type CommonEvent,
  type NodeEvent,
  type Received,
  type BootEvent,
} from "#sdk";
import * as answering from "./answers.ts";
import * as coordination from "./coordination.ts";
import { hasQuorum, isForCurrentOperation, requestOf, requests, writeAck } from "./coordination.ts";
import * as hinting from "./hints.ts";
import type {
  Handoff,
  HandoffAck,
  ReadRepair,
  WriteAck,
  WriteRequest,
  DynamoMessage,
} from "./messages.ts";
import type { logEvents } from "./text.ts";
import * as state from "./state.ts";
import type { DynamoContext } from "./state.ts";

type SettingsEvent = Extract<CommonEvent, { type: "settings" }>;
type Copy = Received<WriteRequest | ReadRepair | Handoff>;

const { machine, assign, log, persist, reply, restart, send, sendEach, applySettings } =
  listProtocol<DynamoContext, typeof logEvents, DynamoMessage>()({
    guards: {
      "asked before": (node, message: Received<ClientRequest>) =>
        coordination.isCopy(node, requestOf(message)),
      "read waits": ({ queue }) => queue[0]?.f === "read",
      "write waits": ({ queue }) => queue[0]?.f === "write",
      "R have answered": (node) => hasQuorum(node, "read"),
      "R have answered, and the own copy is old": (node) =>
        hasQuorum(node, "read") && answering.repairsOwn(node),
      "W have acknowledged": (node) => hasQuorum(node, "write"),
      "about this read": isForCurrentOperation,
      "kept for another": (_, { hint }: WriteRequest) => hint !== null,
      "brings news": (node, { key, version }: Copy) => state.bringsNews(node, key, version),
      "settles a hint": (node, { from, key, tag, hint }: Received<WriteAck>) =>
        hinting.settlesHint(node, hint ?? from, key, tag),
      "has come home": (node, { from, key, tag }: Received<HandoffAck>) =>
        hinting.settlesHint(node, from, key, tag),
      "keeps hints": hinting.keepsHints,
      "no hints": (node) => !hinting.keepsHints(node),
      [state.HINTED_HANDOFF]: (node) => ruleOn(node, state.HINTED_HANDOFF),
    },
    delays: {
      failover: ({ config }) => config.failover,
      patience: ({ config }) => config.timeout,
      handoffInterval: ({ config }) => config.handoff,
    },
  });

const persistCopies = persist(({ copies }) => ({ copies }));
const persistHints = persist(({ hints }) => ({ hints }));
const persistAll = persist(({ copies, hints, issued, asked }) => ({
  ...{ copies, hints, issued, asked },
}));
const storeCopy = [
  assign((node, { key, version }: Copy) => state.store(node, key, version)),
  persistCopies,
];
const recordAck = assign(coordination.recordAck);
const sendRequests = sendEach(requests);
const acknowledge = reply((_, message: WriteRequest) => writeAck(message));
const acknowledgeHandoff = reply((_, message: Handoff) => hinting.handoffAck(message));

/** The operation under way. `took`: how long it has been so, by the coordinator's monotonic clock. */
const operation = ({ current }: DynamoContext, { monotonic }: NodeEvent) => {
  const { client, key, value, version, answers, need, home, began } = current!;
  return {
    ...{ client, key, value: version?.value ?? value, tag: state.tagOf(version) },
    ...{ from: Object.keys(answers), need, home, took: monotonic - began },
  };
};

const forget = assign(() => ({ current: null }));
const refuse = [
  send((node) => answering.rejection(node, "too few replicas answered in time")),
  forget,
];

const finishing = [
  log("read-done", (node, event: NodeEvent) => ({
    ...operation(node, event),
    stale: answering.staleOf(node.current!),
  })),
  send(answering.answer),
  sendEach(answering.repairs),
  assign(answering.finishRead),
];

/** Who is silent, and whom it asks in their place. */
const silentReplicas = ({ id, current }: DynamoContext) => {
  const { key, f, home, answers, standIns, batch, strict } = current!;
  const further = standIns.filter(
    ({ to }) => to === id || batch.some((target) => target.to === to),
  );
  return { key, f, strict, silent: home.filter((node) => !(node in answers)), further };
};
const logSilence = [
  log("stand-ins-asked", (node) => {
    const { key, f, silent, further } = silentReplicas(node);
    if (silent.length === 0 || further.length === 0) return null;
    const inPlaceOf = further.map(({ hint }) => hint!);
    return { key, f, silent: inPlaceOf, standIns: further.map(({ to }) => to) };
  }),
  log("asked-again", (node) => {
    const { further, ...data } = silentReplicas(node);
    return data.silent.length === 0 || further.length > 0 ? null : data;
  }),
];

/** What somebody sent makes the own copy newer. */
const updateLogData = ({ copies }: DynamoContext, { from, key, version }: Copy) => ({
  ...{ from, key, value: version.value, before: copies[key]?.value ?? null },
});

/** A node of the store. `config` of its node is {@link import("./state.ts").DynamoConfig}. */
export const dynamoNode = machine({
  id: "dynamo",
  context: ({ input }) => state.initialContext(input),
  // What it has written before tells a restart from the first start.
  entry: log("woke", ({ copies, hints }, { input }: BootEvent) =>
    Object.keys(input.disk).length === 0
      ? null
      : { copies: Object.keys(copies).length, hints: Object.keys(hints).length },
  ),
  type: "parallel",
  on: {
    settings: {
      actions: [
        ...applySettings(),
        assign((_, { settings }: SettingsEvent) => ({ quorums: state.quorumsOf(settings) })),
      ],
    },
    ClientRequest: [
      { guard: "asked before" },
      {
        actions: assign((node, message) => coordination.enqueue(node, requestOf(message))),
      },
    ],
    ReadRequest: {
      actions: reply(coordination.readResponse),
    },
    ReadResponse: [
      { guard: "about this read", actions: assign(coordination.recordFound) },
      { actions: send(answering.lateRepair) },
    ],
    WriteRequest: [
      {
        guard: "kept for another",
        actions: [
          assign((node, message) => hinting.takeHint(node, message, message.monotonic)),
          persistHints,
          log("hint-taken", (_, { from, key, version, hint }) => ({
            ...{ from, key, value: version.value, hint: hint! },
          })),
          acknowledge,
        ],
      },
      { guard: "brings news", actions: [...storeCopy, acknowledge] },
      { actions: acknowledge },
    ],
    WriteAck: [
      {
        guard: "settles a hint",
        actions: [
          recordAck,
          assign((node, { from, key, tag, hint }) =>
            hinting.dropHint(node, hint ?? from, key, tag),
          ),
          persistHints,
        ],
      },
      { actions: recordAck },
    ],
    ReadRepair: { guard: "brings news", actions: [log("repaired", updateLogData), ...storeCopy] },
    Handoff: [
      {
        guard: "brings news",
        actions: [log("came-home", updateLogData), ...storeCopy, acknowledgeHandoff],
      },
      { actions: acknowledgeHandoff },
    ],
    HandoffAck: {
      guard: "has come home",
      actions: [
        log("handed-off", ({ hints }, { from, key }) => ({
          ...{ to: from, key, value: hints[from]?.[key]?.value ?? null },
        })),
        assign((node, { from, key, tag }) => hinting.dropHint(node, from, key, tag)),
        persistHints,
      ],
    },
  },
  states: {
    coordinating: {
      initial: "idle",
      states: {
        idle: {
          always: [
            {
              guard: "read waits",
              target: "reading",
              actions: [
                assign((node, event: NodeEvent) =>
                  coordination.beginRead(node, event, event.random),
                ),
                sendRequests,
              ],
            },
            {
              guard: "write waits",
              target: "writing",
              actions: [
                assign((node, event: NodeEvent) =>
                  coordination.beginWrite(node, event, event.random),
                ),
                persistAll,
                sendRequests,
              ],
            },
          ],
        },
        reading: {
          always: [
            {
              guard: "R have answered, and the own copy is old",
              target: "idle",
              actions: [
                log("repaired", ({ id, current, copies }) => {
                  const { key, version } = current!;
                  const before = copies[key]?.value ?? null;
                  return { from: id, key, value: version!.value, before };
                }),
                ...finishing,
                persistCopies,
              ],
            },
            { guard: "R have answered", target: "idle", actions: finishing },
          ],
          after: {
            failover: {
              actions: [
                assign(coordination.contactStandIns),
                ...logSilence,
                sendRequests,
                restart("failover"),
              ],
            },
            patience: { target: "idle", actions: [log("read-failed", operation), ...refuse] },
          },
        },
        writing: {
          always: {
            guard: "W have acknowledged",
            target: "idle",
            actions: [log("write-done", operation), send(answering.answer), forget],
          },
          after: {
            failover: {
              actions: [
                assign(coordination.contactStandIns),
                persistAll,
                ...logSilence,
                sendRequests,
                restart("failover"),
              ],
            },
            patience: { target: "idle", actions: [log("write-failed", operation), ...refuse] },
          },
        },
      },
    },
    hints: {
      initial: "none",
      states: {
        none: { always: { guard: "keeps hints", target: "kept" } },
        kept: {
          always: { guard: "no hints", target: "none" },
          after: {
            handoffInterval: [
              {
                guard: state.HINTED_HANDOFF,
                actions: [
                  assign((node, { monotonic }) => hinting.markOverdueHints(node, monotonic)),
                  persistAll,
                  sendEach(hinting.handoffs),
                  restart("handoffInterval"),
                ],
              },
              { actions: restart("handoffInterval") },
            ],
          },
        },
      },
    },
  },
});
