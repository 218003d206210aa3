/** The guarantees that a client gets, checked by following the messages of each call. */
import {
  defineChecks,
  withoutEntry,
  nodeSelectors,
  violated,
  type EventId,
  type NodeId,
  type QueueContext,
  type Request,
  type Response,
  type Violation,
  type World,
} from "#sdk";
import { CLIENT, idOf, SERVER, timerOf, type Client } from "./machine.ts";
import type { logEvents } from "./text.ts";

const { defineInvariant } = defineChecks<typeof logEvents, Request | Response>();
const clients = nodeSelectors<Client>(CLIENT);
const servers = nodeSelectors<QueueContext>(SERVER);

/** Returns the IDs of the calls that can still get a response, because a message is in flight or at the server. */
function answerableCalls(world: World): ReadonlySet<string> {
  const { queue = [], served = [] } = servers.getContext(servers.one(world)) ?? {};
  const messages = [...(world.arriving() as readonly (Request | Response)[]), ...queue, ...served];
  return new Set(messages.flatMap((message) => message?.id ?? []));
}

/** Reports a violation if a lost message or a crash leaves a client waiting forever. */
function checkForStuckCalls(_: null, { id: event }: { readonly id: EventId }, world: World) {
  const answerable = answerableCalls(world);
  for (const node of clients.all(world)) {
    const { id, calls = [] } = clients.getContext(node) ?? { id: "" };
    const timers = new Set([...node.timers, ...node.backlog].map((entry) => entry.id));
    const hanging = calls.find(
      ({ op }) => !timers.has(timerOf(op)) && !answerable.has(idOf(id, op)),
    );
    if (hanging)
      return violated({
        eli5: `${id} will wait forever for a ticket that isn’t coming.`,
        expert: `${id} will wait forever: call ${hanging.op} has no timeout, and none of its messages are in flight or at the server.`,
        nodes: [id],
        events: [event],
      });
  }
  return null;
}

export const everyCallEnds = defineInvariant<null>({
  id: "every-call-ends",
  title: "Every call ends",
  eli5: "No one waits forever.",
  source: "gRPC documentation, Deadlines",
  start: () => null,
  on: { drop: checkForStuckCalls, crash: checkForStuckCalls },
});

/** Counts the requests of a call that the server hasn't received yet. */
interface Sent {
  readonly client: NodeId;
  readonly sent: number;
  readonly lost: number;
  readonly givenUp: boolean;
}
type Calls = ReadonlyMap<string, Sent>;

/** Updates a call, and reports a violation if its client gave up after only one lost request. */
function updateCall(
  calls: Calls,
  id: string,
  change: Partial<Sent>,
  event: EventId,
): Calls | Violation {
  const before = calls.get(id);
  if (!before) return calls;
  const call = { ...before, ...change };
  const { client, sent, lost, givenUp } = call;
  if (lost > 1) return withoutEntry(calls, id);
  if (!givenUp || lost < sent) return new Map(calls).set(id, call);
  return violated({
    eli5: `One note got lost, and ${client} never sent another, so no one made the ticket.`,
    expert: `${client} gave up after only one lost request. The server was running, but it never received the call.`,
    nodes: [client],
    events: [event],
  });
}

export const survivesOneLoss = defineInvariant<Calls>({
  id: "one-loss-is-no-harm",
  title: "A running server gets each call, even if one message is lost",
  eli5: "If one note gets lost, Bear still finds out that you want a ticket.",
  source: "Birrell & Nelson 1984, §3.2",
  start: () => new Map(),
  on: {
    send: {
      Request(calls, { id, attempt }, { node: client }) {
        const before = calls.get(id);
        // The server has received the first attempt.
        if (attempt > 1 && !before) return calls;
        const sent = (before?.sent ?? 0) + 1;
        return new Map(calls).set(id, { client, lost: 0, givenUp: false, ...before, sent });
      },
    },
    duplicate: {
      Request: (calls, { id }, event) =>
        updateCall(calls, id, { sent: (calls.get(id)?.sent ?? 0) + 1 }, event.id),
    },
    deliver: { Request: (calls, { id }) => withoutEntry(calls, id) },
    drop: {
      Request(calls, { id }, { id: event }, world) {
        // The guarantee covers only a server that is running.
        if (servers.one(world).status === "crashed") return withoutEntry(calls, id);
        return updateCall(calls, id, { lost: (calls.get(id)?.lost ?? 0) + 1 }, event);
      },
    },
    crash: (calls, { node }) => new Map([...calls].filter(([, { client }]) => client !== node)),
    log: {
      "gave-up": (calls, { op }, { node, id }) =>
        updateCall(calls, idOf(node, op), { givenUp: true }, id),
    },
  },
});
