/**
 * An RPC client (Birrell and Nelson 1984). Each call sends a request and ends when the response arrives. After a timeout,
 * the client retries once. After a second timeout, it gives up without knowing whether the server did the work.
 *
 * Calls start as a Poisson process, whether or not earlier ones have ended, as they do in a program with many users. The
 * server is in `sdk/request-queue.ts`. It doesn't filter duplicates, and it never learns that a client gave up.
 */
import {
  exponentialTime,
  MILLISECOND,
  MINUTE,
  numberOf,
  protocol,
  lastOpNumber,
  type ProtocolNode,
  type Micros,
  type NodeEvent,
  type NodeId,
  type Request,
  type Response,
} from "#sdk";
import type { logEvents } from "./text.ts";

/** Without this rule, a client waits for a response forever. */
export const TIMEOUT = "timeout";
/** Without this rule, a client sends each request only once. */
export const RETRY = "retry";

export const CLIENT = "client";
export const SERVER = "server";

/** The mean service time of one request, in µs on the server's clock. */
export const SERVICE: Micros = 500 * MILLISECOND;

export interface ClientConfig {
  readonly server: NodeId;
  /** How many clients share the load. */
  readonly clients: number;
}

/** A call that has not ended. */
export interface Call {
  readonly op: number;
  readonly attempt: number;
  /** Whether the client will stop waiting after a timeout. */
  readonly timed: boolean;
}

export interface Client {
  readonly id: NodeId;
  readonly config: ClientConfig;
  readonly parameters: Readonly<Record<string, string>>;
  readonly rules: Readonly<Record<string, boolean>>;
  /** The number of the latest call. It's durable, so that no ID is reused. */
  readonly op: number;
  readonly calls: readonly Call[];
  /** How its last call ended. */
  readonly last: "answered" | "gave up" | null;
}

/** Returns the ID that a call's requests and responses share. */
export const idOf = (client: NodeId, op: number): string => `${client}.${op}`;

/** Returns the fraction of its time that the server needs for first attempts, or 0 if the load is off. */
export const loadIn = (parameters: Client["parameters"]): number =>
  numberOf(parameters["load"]) || 0;

/** Returns how long a client waits for the response to one request, in µs on its clock. */
export const timeoutIn = (parameters: Client["parameters"]): Micros =>
  numberOf(parameters["timeout"]);

/** Returns how many requests a client sends for a call before it gives up. */
export const attemptsIn = ({ rules }: Pick<Client, "rules">): number =>
  rules[RETRY] === false ? 1 : 2;

/** The event that a call's timeout delivers. */
interface TimeoutEvent extends NodeEvent {
  readonly op: number;
}

const callOf = ({ id, calls }: Client, response: Response): Call | undefined =>
  calls.find(({ op }) => idOf(id, op) === response.id);
const attemptOf = ({ calls }: Client, op: number): number =>
  calls.find((call) => call.op === op)!.attempt;
const without = (calls: Client["calls"], ended: number) => calls.filter(({ op }) => op !== ended);

const { machine, action, applySettings, restartTimer } = protocol<
  Request,
  typeof logEvents,
  Client,
  Response
>()({
  initialContext: (boot) => ({
    id: boot.id,
    config: boot.config as ClientConfig,
    parameters: boot.settings.parameters,
    rules: boot.settings.rules,
    op: lastOpNumber(boot),
    calls: [],
    last: null,
  }),
  durable: ["op"],
  guards: {
    "has open calls": ({ calls }) => calls.length > 0,
    "has no open calls": ({ calls }) => calls.length === 0,
    "answers an open call": (client, response: Response) => callOf(client, response) !== undefined,
    "can retry": (client, { op }: TimeoutEvent) => attemptOf(client, op) < attemptsIn(client),
  },
  delays: {
    nextCall({ parameters, config: { clients } }, random) {
      const load = loadIn(parameters);
      return load === 0 ? 60 * MINUTE : exponentialTime(random, (SERVICE * clients) / load);
    },
  },
});

/** Returns the ID of a call's timer. */
export const timerOf = (op: number): string => `timeout.${op}`;

/** Sends a call's request and starts its timeout. */
function sendRequest(
  node: ProtocolNode<Request, typeof logEvents, Client, never>,
  call: Call,
): void {
  const { id, config, parameters, calls } = node.context;
  const { op, attempt, timed } = call;
  node.assign({ calls: [...without(calls, op), call] });
  node.send(config.server, { type: "Request", id: idOf(id, op), attempt });
  if (timed) node.setTimer("timeout", timeoutIn(parameters), { id: timerOf(op), data: { op } });
}

const startCall = action((node) => {
  const op = node.context.op + 1;
  node.assign({ op });
  node.call(op, { f: "request" });
  sendRequest(node, { op, attempt: 1, timed: node.context.rules[TIMEOUT] !== false });
  node.log("asked", { op });
});

const finishCall = action((node, response: Response) => {
  const { op } = callOf(node.context, response)!;
  node.return({ op, outcome: "ok" });
  node.cancelTimer(timerOf(op));
  node.assign({ calls: without(node.context.calls, op), last: "answered" });
});

const discardResponse = action((node, { id }: Response) => node.log("came-too-late", { id }));

const retry = action((node, { op }: TimeoutEvent) => {
  sendRequest(node, { op, attempt: 2, timed: true });
  node.log("asked-again", { op });
});

const giveUp = action((node, { op }: TimeoutEvent) => {
  const data = { reason: "nobody answered in time", answered: false };
  node.return({ op, outcome: "unknown", data });
  node.assign({ calls: without(node.context.calls, op), last: "gave up" });
  node.log("gave-up", { op });
});

/** The client. Its node's `config` must be a {@link ClientConfig}. */
export const client = machine({
  id: "client",
  on: {
    settings: { actions: applySettings({ load: ["nextCall"] }) },
    command: { actions: startCall },
    Response: [
      { guard: "answers an open call", actions: finishCall },
      { actions: discardResponse },
    ],
    timeout: [{ guard: "can retry", actions: retry }, { actions: giveUp }],
  },
  after: { nextCall: { actions: [startCall, restartTimer("nextCall")] } },
  initial: "idle",
  states: {
    idle: { always: { guard: "has open calls", target: "waiting" } },
    waiting: { always: { guard: "has no open calls", target: "idle" } },
  },
});
