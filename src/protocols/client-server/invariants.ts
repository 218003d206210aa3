/** What a client may rely on, judged by what happens to the messages of its calls. */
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
import { CLIENT, idOf, SERVER, timerOf, type Client } from "./client.ts";
import type { logEvents } from "./text.ts";

const { defineInvariant } = defineChecks<typeof logEvents, Request | Response>();
const clients = nodeSelectors<Client>(CLIENT);
const servers = nodeSelectors<QueueContext>(SERVER);

// ── No call hangs ─────────────────────────────────────────────────────────────────────────────────────────────

/** The ids of all calls that may still be answered: something of them is on its way or at the server. */
function alive(world: World): ReadonlySet<string> {
  const { queue = [], served = [] } = servers.getContext(servers.one(world)) ?? {};
  const ids = [...(world.arriving() as readonly (Request | Response)[]), ...queue, ...served];
  return new Set(ids.flatMap((id) => id?.id ?? []));
}

/** A call whose client would wait for ever, now that something is lost. */
function noneHangs(_: null, { id: event }: { readonly id: EventId }, world: World) {
  const living = alive(world);
  for (const node of clients.all(world)) {
    const { id, calls = [] } = clients.getContext(node) ?? { id: "" };
    const timers = new Set([...node.timers, ...node.backlog].map((entry) => entry.id));
    const hanging = calls.find(({ op }) => !timers.has(timerOf(op)) && !living.has(idOf(id, op)));
    if (hanging)
      return violated({
        eli5: `${id} waits for a pancake that nobody makes, and will never stop waiting.`,
        expert: `Nothing of call ${idOf(id, hanging.op)} is on its way or at the server, and ${id} has no timeout: it waits for ever.`,
        nodes: [id],
        events: [event],
      });
  }
  return null;
}

export const everyCallEnds = defineInvariant<null>({
  id: "every-call-ends",
  title: "Every call ends",
  eli5: "Nobody stands at the hatch for ever.",
  source: "gRPC documentation, Deadlines",
  start: () => null,
  on: { drop: noneHangs, crash: noneHangs },
});

// ── One lost request does no harm ─────────────────────────────────────────────────────────────────────────────

/** What has become of the requests of a call that the server has not received. */
interface Sent {
  readonly client: NodeId;
  readonly sent: number;
  readonly lost: number;
  readonly givenUp: boolean;
}
type Calls = ReadonlyMap<string, Sent>;

/** A call, after something has happened to it: broken when its client has given up after a single loss. */
function after(calls: Calls, id: string, change: Partial<Sent>, event: EventId): Calls | Violation {
  const before = calls.get(id);
  if (!before) return calls;
  const call = { ...before, ...change };
  const { client, sent, lost, givenUp } = call;
  if (lost > 1) return withoutEntry(calls, id);
  if (!givenUp || lost < sent) return new Map(calls).set(id, call);
  return violated({
    eli5: `One slip was lost, and ${client} never wrote a second one. The cook knows nothing of it.`,
    expert: `Call ${id} lost a single request, and ${client} has given up. The server was running but never received the call.`,
    nodes: [client],
    events: [event],
  });
}

export const survivesOneLoss = defineInvariant<Calls>({
  id: "one-loss-is-no-harm",
  title: "A running server gets each call, even if one message is lost",
  eli5: "If one slip is lost, the cook still hears of your pancake.",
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
        after(calls, id, { sent: (calls.get(id)?.sent ?? 0) + 1 }, event.id),
    },
    deliver: { Request: (calls, { id }) => withoutEntry(calls, id) },
    drop: {
      Request(calls, { id }, { id: event }, world) {
        // Nobody was there to get it.
        if (servers.one(world).status === "crashed") return withoutEntry(calls, id);
        return after(calls, id, { lost: (calls.get(id)?.lost ?? 0) + 1 }, event);
      },
    },
    crash: (calls, { node }) => new Map([...calls].filter(([, { client }]) => client !== node)),
    log: {
      "gave-up": (calls, { op }, { node, id }) =>
        after(calls, idOf(node, op), { givenUp: true }, id),
    },
  },
});
