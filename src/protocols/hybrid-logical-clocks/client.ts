/**
 * A client that reads and writes the register, one operation at a time. It sends the highest timestamp that it has seen
 * with every request, as MongoDB's drivers do with the cluster time, so its writes come after everything it knows about.
 * That's why it can't use the shared client. It retries the same replica until it times out.
 */
import {
  enqueue,
  formatValue,
  lastOpNumber,
  protocol,
  nextDataOperation,
  thinkTime,
  timeoutOutcome,
  type Behavior,
  type ClosedLoop,
  type Command,
  type CompletedOperation,
  type Micros,
  type ManualRequest,
  type NodeId,
  type ProtocolNode,
  type Settings,
  type ThinkTime,
} from "#sdk";
import { later, type HLC } from "./clock.ts";
import { writeOf, type Reply, type StoreMessage } from "./messages.ts";
import { automaticPrice } from "./prices.ts";
import type { logEvents } from "./text.ts";
import { CLIENT_STAMP } from "./state.ts";

/** A client's configuration. Times are in µs on its own clock. */
export interface ClientConfig extends ThinkTime {
  /** The replica that the client uses unless it takes them in turn. */
  readonly home: NodeId;
  readonly servers: readonly NodeId[];
  readonly keys: readonly string[];
  /** The fraction of automatic operations that are reads, from 0 to 1. */
  readonly reads: number;
  readonly resend: Micros;
  readonly timeout: Micros;
}

export interface ClientContext extends Settings, ClosedLoop<CompletedOperation<string | null>> {
  readonly id: NodeId;
  readonly config: ClientConfig;
  readonly target: NodeId;
  readonly attempts: number;
  /** The highest timestamp that the client has seen. Like `op`, it's on disk. */
  readonly seen: HLC | null;
}

/** Returns the replica that a round-robin client uses for this operation number. */
export function roamingTarget({ servers, home }: ClientConfig, op: number): NodeId {
  return servers[(servers.indexOf(home) + op) % servers.length]!;
}

type Client = ProtocolNode<StoreMessage, typeof logEvents, ClientContext>;

const { machine, action } = protocol<StoreMessage, typeof logEvents, ClientContext>()({
  initialContext: (boot) => ({
    ...boot.settings,
    id: boot.id,
    config: boot.config as ClientConfig,
    op: lastOpNumber(boot),
    operation: null,
    target: (boot.config as ClientConfig).home,
    attempts: 0,
    seen: null,
    queue: [],
    last: null,
  }),
  durable: ["op", "seen"],
  guards: {
    "has a queued request": ({ queue }) => queue.length > 0,
    working: ({ parameters }) => parameters["workload"] !== "off",
    "is the expected response": ({ op }, reply: Reply) => reply.op === op,
  },
  delays: {
    thinkTime,
    resendInterval: ({ config }) => config.resend,
    patience: ({ config }) => config.timeout,
  },
});

function sendRequest(node: Client): void {
  const { op, operation, target, seen, rules } = node.context;
  const { f, key = "", value } = operation!;
  const at = rules[CLIENT_STAMP] === false ? null : seen;
  if (f === "read") node.send(target, { type: "Read", op, key, at });
  else node.send(target, { type: "Write", op, key, value: formatValue(value), at });
}

function start(node: Client, { via, ...operation }: Command): void {
  const { config, parameters } = node.context;
  const op = node.context.op + 1;
  const usual = parameters["clients"] === "roam" ? roamingTarget(config, op) : config.home;
  node.assign({ op, operation, target: via ?? usual, attempts: 1 });
  node.persist();
  node.call(op, operation);
  sendRequest(node);
}

const startCommand = action((node, { operation }: ManualRequest) => start(node, operation));
const startQueued = action((node) => {
  const [next, ...queue] = node.context.queue;
  node.assign({ queue });
  start(node, next!);
});
const startRandom = action((node) => {
  const { config, op, id } = node.context;
  const operation = nextDataOperation({ type: "data", ...config }, node.random, op + 1, id);
  const value = automaticPrice(id, op);
  start(node, operation.f === "write" ? { ...operation, value } : operation);
});
const queueCommand = action((node, command: ManualRequest) =>
  node.assign(enqueue(node.context, command)),
);

const rememberTimestamp = action((node, { at }: Reply) => {
  const { seen } = node.context;
  node.assign({ seen: seen === null ? at : later(seen, at) });
  node.persist();
});

const finish = action((node, { version }: Reply) => {
  const { op, operation } = node.context;
  const value = version?.value ?? null;
  node.return({ op, outcome: "ok", value, data: { write: version && writeOf(version) } });
  node.assign({ last: { operation: operation!, outcome: "ok", value } });
});

const logData = ({ operation, target, attempts }: ClientContext) => ({
  f: operation!.f,
  key: operation!.key,
  to: target,
  attempts,
});

const retry = action((node) => {
  node.assign({ attempts: node.context.attempts + 1 });
  sendRequest(node);
  node.log("asks-again", logData(node.context));
  node.restartTimer("resendInterval");
});

const giveUp = action((node) => {
  const { op, operation } = node.context;
  const outcome = timeoutOutcome(node.context);
  node.return({ op, outcome, data: { reason: "nobody answered in time", answered: false } });
  node.log("gave-up", logData(node.context));
  node.assign({ last: { operation: operation!, outcome, value: null } });
});

const client = machine({
  id: "client",
  initial: "idle",
  on: { Reply: { actions: rememberTimestamp } },
  states: {
    idle: {
      always: { guard: "has a queued request", target: "asking", actions: startQueued },
      on: { command: { target: "asking", actions: startCommand } },
      after: {
        thinkTime: [
          { guard: "working", target: "asking", actions: startRandom },
          { target: "idle", reenter: true },
        ],
      },
    },
    asking: {
      on: {
        command: { actions: queueCommand },
        Reply: [
          {
            guard: "is the expected response",
            target: "idle",
            actions: [rememberTimestamp, finish],
          },
          { actions: rememberTimestamp },
        ],
      },
      after: { resendInterval: { actions: retry }, patience: { target: "idle", actions: giveUp } },
    },
  },
});

/** A client. Its node's `config` is a {@link ClientConfig}. */
export const clientNode: Behavior = {
  ...client,
  servers: (_, { config }) => (config as ClientConfig).servers,
};
