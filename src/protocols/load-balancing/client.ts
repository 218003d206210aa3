/**
 * All of the service's users, modeled as one node. Requests arrive as a Poisson stream, whether or not earlier ones were answered. This is
 * an open-loop client: it keeps sending at the same rate however slow the service gets. A user who waits too long leaves, and the servers
 * aren't told.
 */
import {
  exponentialTime,
  protocol,
  numberOf,
  type Micros,
  type NodeEvent,
  type NodeId,
  type ProtocolNode,
  type Response,
} from "#sdk";
import type { Refused, BalancerMessage } from "./messages.ts";
import type { logEvents } from "./text.ts";
import { SERVER } from "./state.ts";

/** The clients' configuration. Times are in µs on their own clock. */
export interface ClientPoolConfig {
  readonly balancer: NodeId;
  /** The mean service time of one request. */
  readonly service: Micros;
  /** How long a client waits for a response. */
  readonly timeout: Micros;
}

interface Waiting {
  readonly op: number;
  readonly until: Micros;
}

export interface ClientPoolContext {
  readonly id: NodeId;
  readonly config: ClientPoolConfig;
  readonly parameters: Readonly<Record<string, string>>;
  /** The number of servers, which scales the request rate. */
  readonly servers: number;
  /** The number of the latest request. It's durable, so that no ID is used twice. */
  readonly op: number;
  /** The unanswered requests, oldest first. */
  readonly waiting: readonly Waiting[];
  readonly answered: number;
  readonly refused: number;
  readonly timedOut: number;
}

/** Returns the offered load as a fraction of the servers' total capacity at full speed, such as 0.7 for `70%`. */
export function loadIn(parameters: Readonly<Record<string, string>>): number {
  return numberOf(parameters["load"] ?? "0");
}

type Reply = Response | Refused;

/**
 * Returns the number of the request that a reply answers, such as 17 for `c1.17`, or 0 if no one is waiting for it.
 */
function opIn({ id, waiting }: ClientPoolContext, reply: Reply): number {
  const op = Number(reply.id.slice(id.length + 1));
  return waiting.some((entry) => entry.op === op) ? op : 0;
}

type ClientPoolNode = ProtocolNode<BalancerMessage, typeof logEvents, ClientPoolContext>;

/** Sets the one timer that all requests share to the deadline of the oldest request. */
function startTimeout(node: ClientPoolNode): void {
  const oldest = node.context.waiting[0];
  if (oldest) node.setTimer("patience", Math.max(1, oldest.until - node.monotonic));
}

function stopWaiting(node: ClientPoolNode, op: number): void {
  node.assign({ waiting: node.context.waiting.filter((request) => request.op !== op) });
}

const { machine, action, restartTimer } = protocol<
  BalancerMessage,
  typeof logEvents,
  ClientPoolContext
>()({
  initialContext: ({ id, config, settings, members, monotonic }) => ({
    id,
    config: config as ClientPoolConfig,
    parameters: settings.parameters,
    servers: (members[SERVER] ?? []).length,
    // If the disk was wiped, numbering requests from the clock ensures that no ID is used twice.
    op: monotonic,
    waiting: [],
    answered: 0,
    refused: 0,
    timedOut: 0,
  }),
  durable: ["op"],
  guards: {
    "is pending": (pool, reply: Reply) => opIn(pool, reply) > 0,
    "oldest request timed out": ({ waiting }, { monotonic }: NodeEvent) =>
      waiting.length > 0 && waiting[0]!.until <= monotonic,
    busy: ({ parameters }) => parameters["workload"] !== "off",
    quiet: ({ parameters }) => parameters["workload"] === "off",
  },
  delays: {
    arrival: ({ parameters, servers, config }, random) =>
      exponentialTime(random, config.service / (loadIn(parameters) * servers)),
  },
});

const sendRequest = action((node) => {
  const { id, config, waiting } = node.context;
  const op = node.context.op + 1;
  node.assign({ op, waiting: [...waiting, { op, until: node.monotonic + config.timeout }] });
  node.call(op, { f: "request" });
  node.send(config.balancer, { type: "Request", id: `${id}.${op}`, attempt: 1 });
  // If other requests were waiting, the timer is already running.
  if (waiting.length === 0) startTimeout(node);
});

const receiveResponse = action((node, reply: Reply) => {
  const op = opIn(node.context, reply);
  stopWaiting(node, op);
  node.assign({ answered: node.context.answered + 1 });
  node.return({ op, outcome: "ok" });
});

const receiveRejection = action((node, reply: Reply) => {
  const op = opIn(node.context, reply);
  stopWaiting(node, op);
  node.assign({ refused: node.context.refused + 1 });
  node.return({ op, outcome: "fail", data: { reason: "no server is up", answered: true } });
});

const giveUp = action((node) => {
  const { waiting, timedOut } = node.context;
  const { op } = waiting[0]!;
  node.assign({ waiting: waiting.slice(1), timedOut: timedOut + 1 });
  node.return({
    op,
    outcome: "unknown",
    data: { reason: "nobody answered in time", answered: false },
  });
  node.log("left", { op });
  startTimeout(node);
});

/** The clients. Their node's `config` is a {@link ClientPoolConfig}. */
export const clientPoolNode = machine({
  id: "clients",
  on: {
    command: { actions: sendRequest },
    Response: { guard: "is pending", actions: receiveResponse },
    Refused: { guard: "is pending", actions: receiveRejection },
    patience: [
      { guard: "oldest request timed out", actions: giveUp },
      { actions: action(startTimeout) },
    ],
  },
  initial: "asking",
  states: {
    asking: {
      always: { guard: "quiet", target: "quiet" },
      after: { arrival: { actions: [sendRequest, restartTimer("arrival")] } },
    },
    quiet: { always: { guard: "busy", target: "asking" } },
  },
});
