/**
 * A client of the register: reads or writes, one operation at a time. It keeps the latest timestamp that it has met and says it with
 * every request, so that whatever it asks for is stamped later than what it knows of, whichever replica it asks (as MongoDB’s drivers pass
 * on the cluster time). Without an answer it asks the same replica the same again; when its patience ends a read has had no
 * effect, and a write’s outcome is unknown.
 */
import {
  enqueue,
  formatValue,
  idleState,
  listProtocol,
  nextDataOperation,
  thinkTime,
  timeoutOutcome,
  type Behavior,
  type ClosedLoop,
  type Command,
  type CompletedOperation,
  type Micros,
  type NextOperation,
  type NodeEvent,
  type NodeId,
  type TypedEffectParams,
  type Settings,
  type ThinkTime,
} from "#sdk";
import { later, type HLC } from "./clock.ts";
import { writeOf, type Read, type Reply, type StoreMessage, type Write } from "./messages.ts";
import type { logEvents } from "./text.ts";
import { CLIENT_STAMP } from "./state.ts";

/** A client’s parameters. Times are local µs. */
export interface ClientConfig extends ThinkTime {
  /** The replica that it asks while it stays at home. */
  readonly home: NodeId;
  readonly servers: readonly NodeId[];
  readonly keys: readonly string[];
  /** Share of reads in its workload, 0 to 1. */
  readonly reads: number;
  readonly resend: Micros;
  readonly timeout: Micros;
}

export interface ClientContext extends Settings, ClosedLoop<CompletedOperation<string | null>> {
  readonly id: NodeId;
  readonly config: ClientConfig;
  readonly target: NodeId;
  readonly attempts: number;
  /** The latest timestamp that it has met. On disk, as is `op`. */
  readonly seen: HLC | null;
}

/** Whom a client that roams asks for its operation of this number: the next replica each time. */
export function roamingTarget({ servers, home }: ClientConfig, op: number): NodeId {
  return servers[(servers.indexOf(home) + op) % servers.length]!;
}

function beginOperation(
  client: ClientContext,
  { via, ...operation }: Command,
): Partial<ClientContext> {
  const { config, parameters } = client;
  const op = client.op + 1;
  const usual = parameters["clients"] === "roam" ? roamingTarget(config, op) : config.home;
  return { op, operation, target: via ?? usual, attempts: 1 };
}

function request({
  op,
  operation,
  target,
  seen,
  rules,
}: ClientContext): TypedEffectParams<StoreMessage>["send"] {
  const { f, key = "", value } = operation!;
  const at = rules[CLIENT_STAMP] === false ? null : seen;
  const message: Read | Write =
    f === "read"
      ? { type: "Read", op, key, at }
      : { type: "Write", op, key, value: formatValue(value), at };
  return { to: target, message };
}

const builder = listProtocol<ClientContext, typeof logEvents, StoreMessage>()({
  guards: {
    "has something to ask": ({ queue }) => queue.length > 0,
    working: ({ parameters }) => parameters["workload"] !== "off",
    "answers this": ({ op }, reply: Reply) => reply.op === op,
  },
  delays: {
    thinkTime,
    resendInterval: ({ config }) => config.resend,
    patience: ({ config }) => config.timeout,
  },
});
const { assign, log, send } = builder;

const logData = ({ operation, target, attempts }: ClientContext) => ({
  ...{ f: operation!.f, key: operation!.key, to: target, attempts },
});
const keep = builder.persist(({ op, seen }) => ({ op, seen }));
const begin = <E extends NodeEvent>(next: NextOperation<ClientContext, E>) => [
  assign((client, event: E) => beginOperation(client, next(client, event))),
  keep,
  builder.call(({ op, operation }) => ({ op, operation: operation! })),
  send(request),
];
const keepLatest = [
  assign(({ seen }, { at }: Reply) => ({ seen: seen === null ? at : later(seen, at) })),
  keep,
];

const machine = builder.machine({
  id: "client",
  context: ({ input: { id, config, settings, disk, monotonic } }) =>
    ({
      ...{ id, config, parameters: settings.parameters, rules: settings.rules },
      // Without its disk it must not use a number again either: the clock has gone on.
      op: disk["op"] ?? monotonic,
      operation: null,
      target: (config as ClientConfig).home,
      attempts: 0,
      seen: disk["seen"] ?? null,
      queue: [],
      last: null,
    }) as never,
  initial: "idle",
  on: { Reply: { actions: keepLatest } },
  states: {
    idle: idleState(builder, "asking", begin, ({ config, op, id }, { random }) =>
      nextDataOperation({ type: "data", ...config }, random, op + 1, id),
    ),
    asking: {
      on: {
        command: { actions: assign(enqueue) },
        Reply: [
          {
            guard: "answers this",
            target: "idle",
            actions: [
              ...keepLatest,
              builder.return(({ op }, { version }: Reply) => ({
                ...{ op, outcome: "ok", value: version?.value ?? null },
                data: { write: version && writeOf(version) },
              })),
              assign(({ operation }, { version }: Reply) => ({
                last: { operation: operation!, outcome: "ok", value: version?.value ?? null },
              })),
            ],
          },
          { actions: keepLatest },
        ],
      },
      after: {
        resendInterval: {
          actions: [
            assign(({ attempts }) => ({ attempts: attempts + 1 })),
            send(request),
            log("asks-again", logData),
            builder.restart("resendInterval"),
          ],
        },
        patience: {
          target: "idle",
          actions: [
            builder.return((client) => ({
              ...{ op: client.op, outcome: timeoutOutcome(client) },
              data: { reason: "nobody answered in time", answered: false },
            })),
            log("gave-up", logData),
            assign((client) => ({
              last: { operation: client.operation!, outcome: timeoutOutcome(client), value: null },
            })),
          ],
        },
      },
    },
  },
});

/** A client. `config` of its node is {@link ClientConfig}. */
export const clientNode: Behavior = {
  ...machine,
  servers: (_, { config }) => (config as ClientConfig).servers,
};
