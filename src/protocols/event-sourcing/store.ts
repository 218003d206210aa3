/**
 * The event store, with its outbox and the relay that empties it. An append checks the expected version and writes the event to log
 * and outbox in one transaction. The relay sends what is in the outbox to the queue, the oldest first, until the queue confirms it:
 * so every event arrives at least once, and first arrivals are in the order of the log.
 */
import { listProtocol, MILLISECOND, ruleOn, type Settings } from "#sdk";
import type { Account, AccountEvent } from "./account.ts";
import type { logEvents } from "./text.ts";
import {
  BATCH,
  QUEUE,
  type Append,
  type Load,
  type Message,
  type Published,
  type Snapshot,
} from "./messages.ts";

/** All of it is on disk. */
export interface Stored {
  readonly log: readonly AccountEvent[];
  readonly outbox: readonly AccountEvent[];
  readonly snapshot: Account | null;
}

export type Store = Stored & Settings;

/** How long the relay waits for the queue, in local µs. */
const RESEND = 600 * MILLISECOND;

const { machine, assign, log, persist, reply, send } = listProtocol<
  Store,
  typeof logEvents,
  Message
>()({
  guards: {
    "wrong version": (here, { event }: Append) =>
      ruleOn(here, "expected-version") && event.version !== here.log.length + 1,
    "is newer": ({ snapshot }, { account }: Snapshot) => account.version > (snapshot?.version ?? 0),
    "something to publish": ({ outbox }) => outbox.length > 0,
    "confirms something": ({ outbox }, { version }: Published) => outbox[0]!.version <= version,
  },
  delays: { resend: () => RESEND },
});

const stream = reply(({ log, parameters, snapshot: latest }, { attempt }: Load) => {
  const snapshot = parameters["snapshots"] === "0" ? null : latest;
  return { type: "Stream", attempt, snapshot, events: log.slice(snapshot?.version ?? 0) };
});

const reject = [
  log("conflict", ({ log }, { event }: Append) => ({
    expected: event.version - 1,
    version: log.length,
  })),
  reply((_, { attempt }: Append) => ({ type: "Conflict", attempt })),
];

const append = [
  assign(({ log, outbox }, request: Append) => {
    const event = { ...request.event, version: log.length + 1 };
    return { log: [...log, event], outbox: request.outbox ? [...outbox, event] : outbox };
  }),
  persist(({ log, outbox }) => ({ log, outbox })),
  log("appended", ({ log }, { event, outbox }: Append) => ({
    version: log.length,
    amount: event.amount,
    expected: event.version - 1,
    outbox,
  })),
  reply(({ log }, { attempt }: Append) => ({ type: "Appended", attempt, version: log.length })),
];

const keepSnapshot = [
  assign((_, { account }: Snapshot) => ({ snapshot: account })),
  persist(({ snapshot }) => ({ snapshot })),
  log("snapshot-saved", (_, { account: { version, balance } }: Snapshot) => ({
    version,
    balance,
  })),
];

const removeFromOutbox = [
  assign(({ outbox }, { version }: Published) => ({
    outbox: outbox.filter((event) => event.version > version),
  })),
  persist(({ outbox }) => ({ outbox })),
];

export const store = machine({
  id: "store",
  context: ({ input }) => ({
    ...input.settings,
    log: [],
    outbox: [],
    snapshot: null,
    ...input.disk,
  }),
  initial: "idle",
  on: {
    Load: { actions: stream },
    Append: [{ guard: "wrong version", actions: reject }, { actions: append }],
    Snapshot: { guard: "is newer", actions: keepSnapshot },
  },
  states: {
    idle: { always: { guard: "something to publish", target: "relaying" } },
    relaying: {
      entry: send(({ outbox }) => ({
        to: QUEUE,
        message: { type: "Publish", events: outbox.slice(0, BATCH) },
      })),
      after: { resend: { target: "relaying", reenter: true } },
      on: { Published: { guard: "confirms something", target: "idle", actions: removeFromOutbox } },
    },
  },
});
