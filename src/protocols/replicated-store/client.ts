/**
 * A client of the store: asks one operation at a time, of the nearest replica that it does not take for dead. A request
 * that may have got lost is sent again to the same replica, which knows it for a copy; never to another one, which
 * would do it a second time. When its patience ends, a write may or may not have happened: the outcome is unknown.
 * After a timeout or a repeated refusal, it sends its next operations to another replica, as database drivers do.
 */
import {
  scaleByWorkload,
  compareTags,
  drawAgain,
  enqueue,
  happens,
  idleState,
  lastOpNumber,
  listProtocol,
  pick,
  thinkTime,
  timeoutOutcome,
  type Behavior,
  type ClosedLoop,
  type CompletedOperation,
  type Micros,
  type NextOperation,
  type NodeEvent,
  type NodeId,
  type Operation,
  type Settings,
  type Tag,
  type ThinkTime,
  type VersionVector,
  type Received,
} from "#sdk";
import type { ClientMessage, Reply } from "./messages.ts";
import type { logEvents } from "./text.ts";

export interface StoreClientConfig extends ThinkTime {
  /** Replicas, nearest first. */
  readonly near: readonly NodeId[];
  readonly keys: readonly string[];
  /** The workload's values are `first`, `first + step`, …: no two clients write the same. */
  readonly first: number;
  readonly step: number;
  /** When it first thinks of something, in local µs. */
  readonly firstThought: Micros;
  /** Share of reads in the workload, 0 to 1. */
  readonly reads: number;
  /** How long it waits for an answer, in local µs. */
  readonly timeout: Micros;
  /** It sends the request again after this. */
  readonly resend: Micros;
  /** For how long it avoids a replica that has not answered. */
  readonly avoid: Micros;
}

interface LastAnswer extends CompletedOperation {
  readonly siblings?: readonly unknown[];
  readonly backwards: boolean;
  /** Whether a replica said so; else nobody has answered. */
  readonly answered: boolean;
}

export interface StoreClientContext extends ClosedLoop<LastAnswer> {
  readonly config: StoreClientConfig;
  /** The value of the `workload` setting. */
  readonly workload: string;
  readonly target: NodeId;
  /** Replicas that did not answer, until when it avoids them (monotonic local time). */
  readonly avoided: Readonly<Record<NodeId, Micros>>;
  /** The kinds of operation that have failed and haven't succeeded since. While there are any, avoidance doesn't expire. */
  readonly unserved: readonly string[];
  /** The highest tag it has met of each key: it notices itself when a read goes back behind it. */
  readonly met: Readonly<Record<string, Tag>>;
  /** The context of the last answer for each key: it says with a write what it has read. */
  readonly contexts: Readonly<Record<string, VersionVector>>;
}

/** Returns the nearest replica that isn't avoided. If they all are, returns the one that failed longest ago. */
function choose(
  { config: { near }, avoided, unserved }: StoreClientContext,
  monotonic: Micros,
): NodeId {
  const isUsable = (replica: NodeId) =>
    !(replica in avoided) || (unserved.length === 0 && avoided[replica]! <= monotonic);
  return near.find(isUsable) ?? near.reduce((a, b) => (avoided[b]! < avoided[a]! ? b : a));
}

type Routing = Partial<Pick<StoreClientContext, "avoided" | "unserved">>;

/** Records that the current operation failed, and avoids its replica if `blamesReplica` is set. */
function afterFailure(
  client: StoreClientContext,
  monotonic: Micros,
  blamesReplica: boolean,
): Routing {
  const { avoided, target, config, unserved, operation } = client;
  return {
    unserved: [...new Set([...unserved, operation!.f])],
    ...(blamesReplica && { avoided: { ...avoided, [target]: monotonic + config.avoid } }),
  };
}

/**
 * Updates the choice of replicas after a reply. A CP replica may refuse because it alone is cut off, so the client
 * moves on if it's refused again. In the other modes, every replica would refuse alike.
 */
function afterReply(client: StoreClientContext, { result, monotonic }: Received<Reply>): Routing {
  const { avoided, target, unserved, operation } = client;
  if (result.outcome !== "ok")
    return result.mode === "CP" ? afterFailure(client, monotonic, unserved.length > 0) : {};
  const { [target]: _, ...others } = avoided;
  return { avoided: others, unserved: unserved.filter((f) => f !== operation!.f) };
}

/** The answer's tag lies behind one that this client has met. */
function goesBack({ operation, met }: StoreClientContext, { result }: Reply): boolean {
  const newest = met[operation?.key ?? ""];
  if (newest === undefined || result.outcome !== "ok") return false;
  return result.tag === null || compareTags(result.tag, newest) < 0;
}

const workloadIn = ({ parameters }: Settings): string => parameters["workload"] ?? "on";

const answers = ({ op }: StoreClientContext, reply: Reply) => reply.op === op;

const builder = listProtocol<StoreClientContext, typeof logEvents, ClientMessage>()({
  guards: {
    "has something to ask": ({ queue }) => queue.length > 0,
    working: ({ workload }) => workload !== "off",
    "answers this": answers,
    "goes back in time": (client, reply: Reply) =>
      answers(client, reply) && goesBack(client, reply),
  },
  delays: {
    firstThought: ({ config }) => config.firstThought,
    thinkTime: (client, random) => scaleByWorkload(thinkTime(client, random), client.workload),
    patience: ({ config }) => config.timeout,
    resendInterval: ({ config }) => config.resend,
  },
});
const { assign } = builder;

/** Begins an operation. */
const begin = <E extends NodeEvent>(next: NextOperation<StoreClientContext, E>) => [
  assign((client, event: E) => {
    const { via, ...operation } = next(client, event);
    return { op: client.op + 1, operation, target: via ?? choose(client, event.monotonic) };
  }),
  builder.call(({ op, operation }) => ({ op, operation: operation! })),
];

/** The next operation of its workload. */
function think({ config, op }: StoreClientContext, { random }: NodeEvent): Operation {
  const { keys, reads, first, step } = config;
  const key = pick(drawAgain(random, 1), keys);
  return happens(drawAgain(random, 2), reads)
    ? { f: "read", key }
    : { f: "write", key, value: String(first + step * op) };
}

const sendRequest = builder.send(({ target, operation, op, contexts }) => {
  const { f, key = "", value } = operation!;
  return {
    to: target,
    message:
      f === "read"
        ? { type: "Read", op, key }
        : { type: "Write", op, key, value, context: contexts[key] ?? {} },
  };
});

const returnAnswer = builder.return(({ op }, { result }: Reply) => {
  const { outcome, value, context: _, ...details } = result;
  const valueField = outcome === "ok" ? { value } : {};
  return { op, outcome, ...valueField, data: { ...details, answered: true } };
});

const takeAnswer = assign((client, reply: Received<Reply>) => {
  const { outcome, value, tag, siblings, context: read } = reply.result;
  const operation = client.operation!;
  const key = operation.key!;
  const backwards = goesBack(client, reply);
  const known = tag !== null && !backwards && outcome === "ok";
  return {
    ...afterReply(client, reply),
    met: known ? { ...client.met, [key]: tag } : client.met,
    contexts: outcome === "ok" ? { ...client.contexts, [key]: read } : client.contexts,
    last: {
      ...{ operation, outcome, value, backwards, answered: true },
      ...(siblings ? { siblings } : {}),
    },
  };
});

const idle = idleState(builder, "asking", begin, think);

const clientNode = builder.machine({
  id: "client",
  context: ({ input }) => {
    const config = input.config as StoreClientConfig;
    return {
      config,
      workload: workloadIn(input.settings),
      op: lastOpNumber(input),
      operation: null,
      target: config.near[0]!,
      avoided: {},
      unserved: [],
      queue: [],
      met: {},
      contexts: {},
      last: null,
    };
  },
  initial: "starting",
  on: {
    settings: {
      actions: assign((_, { settings }: { readonly settings: Settings }) => ({
        workload: workloadIn(settings),
      })),
    },
  },
  states: {
    starting: { ...idle, after: { firstThought: idle.after.thinkTime } },
    idle,
    asking: {
      entry: [builder.persist(({ op }) => ({ op })), sendRequest],
      on: {
        command: { actions: assign(enqueue) },
        Reply: [
          {
            guard: "goes back in time",
            target: "idle",
            actions: [
              returnAnswer,
              builder.log("went-back", ({ operation, met }, { result }: Reply) => {
                const { value, tag, coordinator } = result;
                const key = operation!.key!;
                return { key, value, tag, coordinator, met: met[key] };
              }),
              takeAnswer,
            ],
          },
          { guard: "answers this", target: "idle", actions: [returnAnswer, takeAnswer] },
        ],
      },
      after: {
        resendInterval: { actions: [sendRequest, builder.restart("resendInterval")] },
        patience: {
          target: "idle",
          actions: [
            builder.return((client) => ({
              op: client.op,
              outcome: timeoutOutcome(client),
              data: {
                coordinator: client.target,
                reason: `${client.target} does not answer`,
                answered: false,
              },
            })),
            builder.log("no-answer", (client) => {
              const { f, key = "", value } = client.operation!;
              return { f, key, value, replica: client.target, outcome: timeoutOutcome(client) };
            }),
            assign((client, { monotonic }) => ({
              ...afterFailure(client, monotonic, true),
              last: {
                operation: client.operation!,
                outcome: timeoutOutcome(client),
                value: null,
                backwards: false,
                answered: false,
              },
            })),
          ],
        },
      },
    },
  },
});

/** A client of the replicated store. `config` of its node is {@link StoreClientConfig}. */
export const storeClient: Behavior = {
  ...clientNode,
  servers: (_, { config }) => (config as StoreClientConfig).near,
};
