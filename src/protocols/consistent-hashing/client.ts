/**
 * A client that computes the placement itself, as memcached clients do. It uses its view to find a key's owner and contacts
 * that node directly. If the view is stale, the node rejects the request and returns the newer view, unless the membership
 * service has already sent it.
 *
 * The client also forwards the user's join and leave requests to the membership service.
 */
import {
  clientParts,
  drawAgain,
  happens,
  pick,
  protocol,
  type Boot,
  type Command,
  type EffectParams,
  type ManualRequest,
  type NodeId,
  type Operation,
  type Outcome,
  type ProtocolNode,
  type RandomValue,
  type Settings,
} from "#sdk";
import type { Answer, Change, HashingMessage, Moved, NewView } from "./messages.ts";
import type { logEvents } from "./text.ts";
import { keysUpTo, tableOf } from "./placement.ts";
import { STYLES } from "./values.ts";
import { changeAtStart, isNewer, type ServiceConfig } from "./membership-view.ts";

/** A client's configuration. Times are simulated µs on the client's clock. */
export interface ClientConfig extends ServiceConfig, clientParts.ThinkTime {
  readonly membership: NodeId;
  /** How long the client waits for a reply before it resends the request. */
  readonly attempt: number;
  /** How long the client pauses before it retries a node that was busy or still waiting for the key. */
  readonly retry: number;
  /** How long the client waits in total before it gives up on an operation. */
  readonly timeout: number;
}

export interface ClientContext extends clientParts.ClosedLoop<
  clientParts.CompletedOperation<string | null>
> {
  readonly id: NodeId;
  readonly config: ClientConfig;
  readonly parameters: Settings["parameters"];
  /** The latest membership change that the client knows about, which includes its current view. */
  readonly change: Change;
  readonly attempts: number;
  /** The reason for the latest rejection, or null unless every attempt was rejected (not counting one in flight). */
  readonly refusal: string | null;
}

type Client = ClientContext;
type ClientNode = ProtocolNode<HashingMessage, typeof logEvents, Client>;

function initialContext(boot: Boot): Client {
  return {
    id: boot.id,
    config: boot.config as ClientConfig,
    parameters: boot.settings.parameters,
    change: changeAtStart(boot),
    op: clientParts.lastOpNumber(boot),
    operation: null,
    attempts: 0,
    refusal: null,
    queue: [],
    last: null,
  };
}

/** Returns the node that should handle an operation, according to the client's view. */
export function targetNode({ config, change }: Client, { f, key }: Operation): NodeId {
  if (f === "join" || f === "leave") return config.membership;
  // The user can request a key that doesn't exist, and some node still has to reply.
  return tableOf(change.now, config.keys)[key ?? ""] ?? change.now.members[0]!;
}

/** Returns an operation on a random key. On average, three out of four are reads. */
function randomOperation({ config }: Client, random: RandomValue): Operation {
  const key = pick(drawAgain(random, 1), keysUpTo(config.keys));
  return happens(drawAgain(random, 2), 0.75)
    ? { f: "read", key }
    : { f: "write", key, value: pick(drawAgain(random, 3), STYLES) };
}

/** Returns the request for the current operation. */
function requestMessage({ op, change, operation }: Client): HashingMessage {
  const { f, key = "", value } = operation!;
  const { epoch } = change.now;
  switch (f) {
    case "join":
      return { type: "Join", op, node: String(value) };
    case "leave":
      return { type: "Leave", op, node: String(value) };
    case "write":
      return { type: "Put", op, key, value: String(value), epoch };
    default:
      return { type: "Get", op, key, epoch };
  }
}

type NotYet = Extract<Answer, { readonly type: "Moving" | "Moved" | "Busy" }>;
type Final = Exclude<Answer, NotYet>;

/** Why the client has to retry after each kind of rejection. */
const RETRY_REASONS: Readonly<Record<NotYet["type"], string>> = {
  Moving: "the key is still being transferred",
  Moved: "the membership has changed",
  Busy: "the previous change is still in progress",
};

/** Returns the outcome after a timeout. A rejected read has failed. Anything else is unknown, because a copy may still be in flight. */
function undecided({ operation, refusal }: Client): Outcome {
  return refusal !== null && operation!.f === "read" ? "fail" : "unknown";
}

/** Returns the operation's result, given its final answer. */
function outcomeOf(answer: Final): Omit<EffectParams["return"], "op"> {
  switch (answer.type) {
    case "Hit":
      return { outcome: "ok", value: answer.value, data: { version: answer.version } };
    case "Miss":
      return { outcome: "ok", value: null, data: { version: 0 } };
    case "Done":
      return { outcome: "ok", data: { version: answer.version } };
    case "Agreed":
      return { outcome: "ok" };
    case "Refused":
      return { outcome: "fail", data: { reason: answer.reason, answered: true } };
  }
}

/** Returns what the client shows of its final answer: the value that it read, or why it was refused. */
function shownValue(answer: Final): string | null {
  if (answer.type === "Refused") return answer.reason;
  return answer.type === "Hit" ? answer.value : null;
}

const { machine, action } = protocol<HashingMessage, typeof logEvents, Client>()({
  initialContext,
  durable: ["op", "change"],
  guards: {
    "has a queued request": ({ queue }) => queue.length > 0,
    working: ({ parameters }) => parameters["workload"] !== "off",
    "is newer": (client, { change }: NewView | Moved) => isNewer(change, client.change),
    "is newer and about this": (client, { op, change }: Moved) =>
      op === client.op && isNewer(change, client.change),
    "answers this": (client, { op }: Answer) => op === client.op,
  },
  delays: {
    thinkTime: clientParts.thinkTime,
    attempt: ({ config }) => config.attempt,
    patience: ({ config }) => config.timeout,
    retryDelay: ({ config }) => config.retry,
  },
});

/** Records the call in the history. Entering `busy` then stores the operation's number, before any request is sent. */
function startOperation(node: ClientNode, operation: Command): void {
  node.assign({ operation, attempts: 0, refusal: null });
  node.call(node.context.op + 1, operation);
}

const startCommand = action((node, { operation }: ManualRequest) =>
  startOperation(node, operation),
);
const startRandom = action((node) =>
  startOperation(node, randomOperation(node.context, node.random)),
);
const startQueued = action((node) => {
  const [operation, ...queue] = node.context.queue;
  node.assign({ queue });
  startOperation(node, operation!);
});
const enqueue = action((node, command: ManualRequest) =>
  node.assign(clientParts.enqueue(node.context, command)),
);

const advanceOpNumber = action((node) => node.assign({ op: node.context.op + 1 }));

const sendRequest = action((node) => {
  const client = node.context;
  node.assign({ attempts: client.attempts + 1 });
  node.send(targetNode(client, client.operation!), requestMessage(client));
});

const persistView = action((node) => node.persist("change"));
const adoptView = action((node, { change }: NewView | Moved) => node.assign({ change }));
const logNewView = action((node) => node.log("learns", { epoch: node.context.change.now.epoch }));

/** A rejection says nothing about the operation if an earlier attempt went unanswered. */
const recordRejection = action((node, { type }: NotYet) => {
  const { attempts, refusal } = node.context;
  node.assign({ refusal: attempts === 1 || refusal !== null ? RETRY_REASONS[type] : null });
});
const clearRejection = action((node) => node.assign({ refusal: null }));

const finish = action((node, answer: Final) => {
  const { op, operation } = node.context;
  const result = outcomeOf(answer);
  node.return({ op, ...result });
  node.assign({
    last: { operation: operation!, outcome: result.outcome, value: shownValue(answer) },
  });
});

const giveUp = action((node) => {
  const { op, operation, refusal } = node.context;
  const outcome = undecided(node.context);
  node.return({
    op,
    outcome,
    data: { reason: refusal ?? "the request timed out", answered: refusal !== null },
  });
  node.assign({ last: { operation: operation!, outcome, value: refusal } });
});

const notYet = { guard: "answers this", target: "waiting", actions: recordRejection } as const;
const answered = { guard: "answers this", target: "#client.idle", actions: finish } as const;

/** The client's behavior. The node's `config` must be a {@link ClientConfig}. */
export const hashClient = machine({
  id: "client",
  entry: persistView,
  on: {
    NewView: { guard: "is newer", actions: adoptView },
    Moved: { guard: "is newer", actions: adoptView },
  },
  initial: "idle",
  states: {
    idle: {
      always: { guard: "has a queued request", target: "busy", actions: startQueued },
      on: { command: { target: "busy", actions: startCommand } },
      after: {
        thinkTime: [
          { guard: "working", target: "busy", actions: startRandom },
          { target: "idle", reenter: true },
        ],
      },
    },
    busy: {
      initial: "asking",
      entry: advanceOpNumber,
      on: {
        command: { actions: enqueue },
        Hit: answered,
        Miss: answered,
        Done: answered,
        Agreed: answered,
        Refused: answered,
      },
      after: { patience: { target: "idle", actions: giveUp } },
      states: {
        asking: {
          entry: sendRequest,
          after: { attempt: { target: "asking", reenter: true, actions: clearRejection } },
          on: {
            Moved: [
              {
                guard: "is newer and about this",
                target: "asking",
                reenter: true,
                actions: [recordRejection, adoptView, logNewView],
              },
              { guard: "is newer", actions: adoptView },
            ],
            Moving: notYet,
            Busy: notYet,
          },
        },
        waiting: { after: { retryDelay: "asking" } },
      },
    },
  },
});
