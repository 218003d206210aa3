/**
 * A client that knows the placement itself, as clients of memcached do: by its view it computes whose a key is and asks that node, without
 * anybody between. Its view may be old. Then the node says so and hands it the newer one; or the membership service has told it before.
 *
 * It also passes on what a hand wants of the members: a node joins, a node leaves.
 */
import {
  drawAgain,
  enqueue,
  happens,
  idleState,
  lastOpNumber,
  listProtocol,
  pick,
  thinkTime,
  type Boot,
  type ClosedLoop,
  type CompletedOperation,
  type EffectParams,
  type NextOperation,
  type NodeEvent,
  type NodeId,
  type Operation,
  type Outcome,
  type Settings,
  type StepInput,
  type ThinkTime,
} from "#sdk";
import type { Answer, Change, HashingMessage, Moved, NewView } from "./messages.ts";
import type { logEvents } from "./text.ts";
import { keysUpTo, tableOf } from "./placement.ts";
import { changeAtStart, isNewer, type ServiceConfig } from "./views.ts";

/** Times in local µs. */
export interface ClientConfig extends ServiceConfig, ThinkTime {
  readonly membership: NodeId;
  /** How long it waits for an answer before it asks again. */
  readonly attempt: number;
  /** Pause before it asks a node again that was busy or still waits for the key. */
  readonly retry: number;
  /** How long it waits in all. */
  readonly timeout: number;
}

export interface ClientContext extends ClosedLoop<CompletedOperation<string | null>> {
  readonly id: NodeId;
  readonly config: ClientConfig;
  readonly parameters: Settings["parameters"];
  /** On disk. */
  readonly change: Change;
  readonly attempts: number;
  /** Why each attempt so far was refused, but for one that is under way; null when one was not. */
  readonly refusal: string | null;
}

type Client = ClientContext;

function initialContext(boot: Boot): Client {
  return {
    id: boot.id,
    config: boot.config as ClientConfig,
    parameters: boot.settings.parameters,
    change: changeAtStart(boot),
    op: lastOpNumber(boot),
    operation: null,
    attempts: 0,
    refusal: null,
    queue: [],
    last: null,
  };
}

/** The node that it asks for an operation, by its view. */
export function targetNode({ config, change }: Client, { f, key }: Operation): NodeId {
  if (f === "join" || f === "leave") return config.membership;
  // A hand may ask for a key that is none: somebody has to say so.
  return tableOf(change.now, config.keys)[key ?? ""] ?? change.now.members[0]!;
}

/** What it thinks of: three reads to a write, of any key. */
function randomOperation({ config, id, op }: Client, { random }: StepInput): Operation {
  const key = pick(drawAgain(random, 1), keysUpTo(config.keys));
  return happens(drawAgain(random, 2), 0.75)
    ? { f: "read", key }
    : { f: "write", key, value: `${id}.${op + 1}` };
}

/** The message that asks for its operation. */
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

/** Why it has to ask again. */
const RETRY_REASONS: Readonly<Record<NotYet["type"], string>> = {
  Moving: "the key is still on its way to its node",
  Moved: "the members have changed",
  Busy: "the change before is not over",
};

/** When its patience ends: a read has had no effect. Of anything else a copy may still be on its way. */
function undecided({ operation, refusal }: Client): Outcome {
  return refusal !== null && operation!.f === "read" ? "fail" : "unknown";
}

/** What an answer makes of the operation. */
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

const builder = listProtocol<Client, typeof logEvents, HashingMessage>()({
  guards: {
    "has something to ask": ({ queue }) => queue.length > 0,
    working: ({ parameters }) => parameters["workload"] !== "off",
    "is newer": (client, { change }: NewView | Moved) => isNewer(change, client.change),
    "is newer and about this": (client, { op, change }: Moved) =>
      op === client.op && isNewer(change, client.change),
    "answers this": (client, { op }: Answer) => op === client.op,
  },
  delays: {
    thinkTime,
    attempt: ({ config }) => config.attempt,
    patience: ({ config }) => config.timeout,
    retryDelay: ({ config }) => config.retry,
  },
});
const { assign } = builder;

const begin = <E extends NodeEvent>(next: NextOperation<Client, E>) => [
  assign((client, event: E) => ({
    op: client.op + 1,
    operation: next(client, event),
    attempts: 0,
    refusal: null,
  })),
  builder.call(({ op, operation }) => ({ op, operation: operation! })),
];

const persistView = builder.persist(({ change: view }) => ({ change: view }));
const adopt = [assign((_, { change: view }: NewView | Moved) => ({ change: view })), persistView];

/** This attempt was refused; with one before it that nobody has answered, that says nothing of the operation. */
const recordRejection = assign(({ attempts, refusal }, { type }: NotYet) => ({
  refusal: attempts === 1 || refusal !== null ? RETRY_REASONS[type] : null,
}));

const notYet = { guard: "answers this", target: "waiting", actions: recordRejection } as const;

const answered = {
  guard: "answers this",
  target: "#client.idle",
  actions: [
    builder.return(({ op }, answer: Final) => ({ op, ...outcomeOf(answer) })),
    assign(({ operation }, answer: Final) => ({
      last: {
        operation: operation!,
        outcome: outcomeOf(answer).outcome,
        value:
          answer.type === "Refused" ? answer.reason : answer.type === "Hit" ? answer.value : null,
      },
    })),
  ],
} as const;

/** A client. `config` of its node is {@link ClientConfig}. */
export const hashClient = builder.machine({
  id: "client",
  context: ({ input }) => initialContext(input),
  entry: persistView,
  on: {
    NewView: { guard: "is newer", actions: adopt },
    Moved: { guard: "is newer", actions: adopt },
  },
  initial: "idle",
  states: {
    idle: idleState(builder, "busy", begin, randomOperation),
    busy: {
      initial: "asking",
      entry: builder.persist(({ op }) => ({ op })),
      on: {
        command: { actions: assign(enqueue) },
        Hit: answered,
        Miss: answered,
        Done: answered,
        Agreed: answered,
        Refused: answered,
      },
      after: {
        patience: {
          target: "idle",
          actions: [
            builder.return((client) => ({
              op: client.op,
              outcome: undecided(client),
              data: {
                reason: client.refusal ?? "nobody answered in time",
                answered: client.refusal !== null,
              },
            })),
            assign((client) => ({
              last: {
                operation: client.operation!,
                outcome: undecided(client),
                value: client.refusal,
              },
            })),
          ],
        },
      },
      states: {
        asking: {
          entry: [
            assign(({ attempts }) => ({ attempts: attempts + 1 })),
            builder.send((client) => ({
              to: targetNode(client, client.operation!),
              message: requestMessage(client),
            })),
          ],
          after: {
            attempt: {
              target: "asking",
              reenter: true,
              actions: assign(() => ({ refusal: null })),
            },
          },
          on: {
            Moved: [
              {
                guard: "is newer and about this",
                target: "asking",
                reenter: true,
                actions: [
                  recordRejection,
                  ...adopt,
                  builder.log("learns", ({ change: { now } }) => ({ epoch: now.epoch })),
                ],
              },
              { guard: "is newer", actions: adopt },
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
