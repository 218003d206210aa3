/**
 * A server in a weakly consistent store (Terry et al. 1994). It handles reads and writes locally, and periodically
 * fetches missing writes through anti-entropy. A request waits only if its session has seen more than the server has,
 * and only until the server catches up.
 */
import {
  advance,
  covers,
  exponential,
  join,
  MILLISECOND,
  protocol,
  SECOND,
  type ClientReply,
  type Received,
  type BootEvent,
} from "#sdk";
import { recordReply, EMPTY, lastReply, requestGuards } from "../consistency-models/state.ts";
import type { logEvents } from "./text.ts";
import type { SessionRequest } from "./client.ts";
import {
  missing,
  newer,
  type Compare,
  type Missing,
  type Server,
  type ReplyDetails,
} from "./state.ts";

/** The parameter for the mean time that a write takes to reach another server, in seconds. */
export const SPREADING = "spreading";

/** A client has given up on a request after this long, in local µs. */
const CLIENT_TIMEOUT = 3 * SECOND;

type ServerMessage = ClientReply | Compare | Missing;

const { machine, action, restartTimer, applySettings } = protocol<
  ServerMessage,
  typeof logEvents,
  Server
>()({
  initialContext: ({ id, peers, settings: { parameters } }) => ({
    ...EMPTY,
    seen: {},
    id,
    peers,
    parameters,
    waiting: [],
  }),
  durable: ["copies", "seen", "answered"],
  guards: {
    ...requestGuards,
    "has waiting requests": ({ waiting }) => waiting.length > 0,
    "no waiting requests": ({ waiting }) => waiting.length === 0,
    "behind the session": ({ seen }, request: SessionRequest) => !covers(seen, request.needs),
  },
  delays: {
    // The interval is memoryless, so the fraction of servers that lack a write falls as exp(−t / mean).
    nextRound: ({ parameters }, random) =>
      Math.round(exponential(random) * Number(parameters[SPREADING]) * SECOND) + MILLISECOND,
    askAgain: () => 500 * MILLISECOND,
  },
});

const logRecovery = action((node, { input }: BootEvent) => {
  if ("copies" in input.disk) node.log("woke", { seen: node.context.seen });
});

/** Adds a request to the waiting list. A client has one request at a time, so a newer one replaces an older one. */
const enqueue = action((node, request: Received<SessionRequest>) => {
  const { waiting } = node.context;
  if (waiting.some(({ from, op }) => from === request.from && op > request.op)) return;
  node.assign({ waiting: [...waiting.filter(({ from }) => from !== request.from), request] });
});

const dropAbandoned = action((node) => {
  const { waiting } = node.context;
  node.assign({
    waiting: waiting.filter(({ monotonic }) => node.monotonic - monotonic < CLIENT_TIMEOUT),
  });
});

/** Executes and answers every waiting request for which the server has seen enough. */
const serve = action((node) => {
  const { id, waiting } = node.context;
  const ready = waiting.filter(({ needs }) => covers(node.context.seen, needs));
  if (ready.length === 0) return;
  node.assign({ waiting: waiting.filter((request) => !ready.includes(request)) });
  node.persist();
  for (const request of ready) {
    const { f, key = "", value = null } = request.operation;
    if (f === "write") {
      const { copies, seen } = node.context;
      // The counter exceeds every one that the server has seen, which orders this write after all of them.
      const counter = Math.max(0, ...Object.values(seen)) + 1;
      const stamp = { counter, by: id };
      node.assign({
        copies: { ...copies, [key]: { value, stamp } },
        seen: advance(seen, id, counter),
      });
      node.log("accepted", { client: request.from, op: request.op, key, value, stamp });
    }
    const { copies, seen } = node.context;
    const details: ReplyDetails = { coordinator: id, stamp: copies[key]?.stamp ?? null, seen };
    node.assign(recordReply(node.context, request, { ...details }));
  }
  for (const request of ready) node.send(request.from, lastReply(node.context, request.from));
});

const repeatReply = action((node, request: Received<SessionRequest>) =>
  node.reply(lastReply(node.context, request.from)),
);

const logBehind = action((node, { from, operation, needs }: Received<SessionRequest>) =>
  node.log("behind", { client: from, f: operation.f, seen: node.context.seen, needs }),
);

const compare = action((node) =>
  node.send(node.context.peers, { type: "Compare", seen: node.context.seen }),
);

const sendMissing = action((node, { seen }: Compare) => {
  const message = missing(node.context, seen);
  if (message) node.reply(message);
});

const merge = action((node, message: Received<Missing>) => {
  const { copies, seen } = node.context;
  const updates = newer(node.context, message);
  node.log("learnt", { from: message.from, keys: Object.keys(updates) });
  node.assign({ copies: { ...copies, ...updates }, seen: join(seen, message.seen) });
  node.persist("copies", "seen");
});

export const server = machine({
  id: "server",
  entry: logRecovery,
  initial: "serving",
  on: {
    settings: { actions: applySettings({ [SPREADING]: ["nextRound"] }) },
    ClientRequest: [
      { guard: "outdated request" },
      { guard: "duplicate request", actions: repeatReply },
      { guard: "behind the session", actions: [logBehind, enqueue, compare] },
      { actions: [enqueue, serve] },
    ],
    Compare: { actions: sendMissing },
    Missing: { actions: [merge, serve] },
  },
  after: { nextRound: { actions: [compare, restartTimer("nextRound")] } },
  states: {
    serving: { always: { guard: "has waiting requests", target: "catchingUp" } },
    catchingUp: {
      always: { guard: "no waiting requests", target: "serving" },
      after: { askAgain: { actions: [dropAbandoned, compare, restartTimer("askAgain")] } },
    },
  },
});
