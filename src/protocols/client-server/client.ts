/**
 * A client that calls a server (Birrell & Nelson 1984): each call is a request, and ends with its response. If none comes in time the client
 * sends the request once more, and if none comes then either, it gives up. What became of such a call it does not know.
 *
 * Callers come as a Poisson stream, whether earlier calls have been answered or not, as in a program that serves many people at once. The
 * server (`request-queue.ts`) serves requests one by one. It knows neither which two belong together nor who has given up.
 */
import {
  exponentialTime,
  listProtocol,
  MILLISECOND,
  MINUTE,
  numberOf,
  type Micros,
  type NodeEvent,
  type NodeId,
  type Request,
  type Response,
} from "#sdk";
import type { logEvents } from "./text.ts";

/** Off: a client waits for as long as it takes. */
export const TIMEOUT = "timeout";
/** Off: a client asks once. */
export const RETRY = "retry";

export const CLIENT = "client";
export const SERVER = "server";

/** Mean time of service of one request, in local µs. */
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
  /** Whether the client will stop waiting by itself. */
  readonly timed: boolean;
}

export interface Client {
  readonly id: NodeId;
  readonly config: ClientConfig;
  readonly parameters: Readonly<Record<string, string>>;
  readonly rules: Readonly<Record<string, boolean>>;
  /** The last call; on disk, so that no id is used twice. */
  readonly op: number;
  readonly calls: readonly Call[];
  /** How its last call ended. */
  readonly last: "answered" | "gave up" | null;
}

/** The id of a call’s requests and responses. */
export const idOf = (client: NodeId, op: number): string => `${client}.${op}`;

/** The share of its time that the server needs for first attempts; 0 when nobody calls. */
export const loadIn = (parameters: Client["parameters"]): number =>
  numberOf(parameters["load"]) || 0;

/** Returns how long a client waits for the response to one request, in µs on its clock. */
export const timeoutIn = (parameters: Client["parameters"]): Micros =>
  numberOf(parameters["timeout"]);

/** Returns how many requests a client sends for a call before it gives up. */
export const attemptsIn = ({ rules }: Pick<Client, "rules">): number =>
  rules[RETRY] === false ? 1 : 2;

/** No response has come in time. */
interface TimeoutEvent extends NodeEvent {
  readonly op: number;
}

const callOf = ({ id, calls }: Client, response: Response): Call | undefined =>
  calls.find(({ op }) => idOf(id, op) === response.id);
const attemptOf = ({ calls }: Client, op: number): number =>
  calls.find((call) => call.op === op)!.attempt;
const without = (calls: Client["calls"], ended: number) => calls.filter(({ op }) => op !== ended);

const builder = listProtocol<Client, typeof logEvents, Request>()({
  guards: {
    "waits for an answer": ({ calls }) => calls.length > 0,
    "waits for nothing": ({ calls }) => calls.length === 0,
    "answers an open call": (client, response: Response) => callOf(client, response) !== undefined,
    "may ask once more": (client, { op }: TimeoutEvent) =>
      attemptOf(client, op) < attemptsIn(client),
  },
  delays: {
    nextCall({ parameters, config: { clients } }, random) {
      const load = loadIn(parameters);
      return load === 0 ? 60 * MINUTE : exponentialTime(random, (SERVICE * clients) / load);
    },
  },
});
const { assign, log } = builder;

/** The id of a call’s timeout. */
export const timerOf = (op: number): string => `timeout.${op}`;

/** Sends the request of the call that was begun or tried again last, and starts its timeout. */
const request = [
  builder.send(({ id, config, calls }) => {
    const { op, attempt } = calls.at(-1)!;
    return { to: config.server, message: { type: "Request", id: idOf(id, op), attempt } };
  }),
  builder.setTimer(({ parameters, calls }) => {
    const { op, timed } = calls.at(-1)!;
    const delay = timeoutIn(parameters);
    const event: Pick<TimeoutEvent, "type" | "op"> = { type: "timeout", op };
    return timed ? { id: timerOf(op), label: "timeout", delay, event } : null;
  }),
];

const begin = [
  assign(({ op, calls, rules }) => ({
    op: op + 1,
    calls: [...calls, { op: op + 1, attempt: 1, timed: rules[TIMEOUT] !== false }],
  })),
  builder.persist(({ op }) => ({ op })),
  builder.call(({ op }) => ({ op, operation: { f: "request" } })),
  ...request,
  log("asked", ({ op }) => ({ op })),
];

/** `config` of its node is {@link ClientConfig}. */
export const client = builder.machine({
  id: "client",
  context: ({ input }) => ({
    id: input.id,
    config: input.config as ClientConfig,
    parameters: input.settings.parameters,
    rules: input.settings.rules,
    // Without its disk it must not use an id again either: the clock has gone on.
    op: Number(input.disk["op"] ?? input.monotonic),
    calls: [],
    last: null,
  }),
  on: {
    settings: { actions: builder.applySettings({ load: ["nextCall"] }) },
    command: { actions: begin },
    Response: [
      {
        guard: "answers an open call",
        actions: [
          builder.return((waiting, response: Response) => ({
            op: callOf(waiting, response)!.op,
            outcome: "ok",
          })),
          builder.cancelTimer((waiting, response: Response) => ({
            id: timerOf(callOf(waiting, response)!.op),
          })),
          assign((waiting, response: Response) => ({
            calls: without(waiting.calls, callOf(waiting, response)!.op),
            last: "answered",
          })),
        ],
      },
      { actions: log("came-too-late", (_, { id }: Response) => ({ id })) },
    ],
    timeout: [
      {
        guard: "may ask once more",
        actions: [
          assign(({ calls }, { op }: TimeoutEvent) => ({
            calls: [...without(calls, op), { op, attempt: 2, timed: true }],
          })),
          ...request,
          log("asked-again", (_, { op }: TimeoutEvent) => ({ op })),
        ],
      },
      {
        actions: [
          builder.return((_, { op }: TimeoutEvent) => ({
            op,
            outcome: "unknown",
            data: { reason: "nobody answered in time", answered: false },
          })),
          assign(({ calls }, { op }: TimeoutEvent) => ({
            calls: without(calls, op),
            last: "gave up",
          })),
          log("gave-up", (_, { op }: TimeoutEvent) => ({ op })),
        ],
      },
    ],
  },
  after: { nextCall: { actions: [...begin, builder.restart("nextCall")] } },
  initial: "idle",
  states: {
    idle: { always: { guard: "waits for an answer", target: "waiting" } },
    waiting: { always: { guard: "waits for nothing", target: "idle" } },
  },
});
