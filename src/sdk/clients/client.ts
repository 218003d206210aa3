/**
 * A client of a replicated service, as most protocols have it: asks one operation at a time, of the server that it takes
 * for the right one. A refusal names another server or sends it on to the next; silence for a while makes it ask the next
 * server the same again. The operation's number is the same in every attempt, by which servers can know what they have done
 * already. When its patience ends a read has had no effect, but a write's outcome is unknown, as in a real system: a
 * request, or a copy of one that was refused, may be on its way still.
 *
 * What a protocol's clients think of, whom they ask first and what they learn from answers are its own: {@link ClientStrategy}.
 */
import type { Behavior, Boot, NodeId, Operation, Outcome, NodeEvent } from "../../sim/behavior.ts";
import type { RandomValue } from "../../sim/random.ts";
import type { Micros } from "../../sim/time.ts";
import {
  enqueue,
  idleState,
  lastOp,
  thinkTime,
  timeoutOutcome,
  type ClosedLoop,
  type NextOperation,
  type ThinkTime,
} from "./client-parts.ts";
import type { StepInput, Received } from "../protocol/machine.ts";
import { listProtocol } from "../protocol/list-protocol.ts";

export interface ClientRequest {
  readonly type: "ClientRequest";
  readonly op: number;
  readonly operation: Operation;
}

export interface ClientReply {
  readonly type: "ClientReply";
  readonly op: number;
  /** False: not done, and never will be by this request. Without a `reason` another server may do it. */
  readonly ok: boolean;
  readonly value: unknown;
  /** The key whose value that is, where the answer is to show it. */
  readonly reads?: string;
  /** Whom to ask instead, as far as the server knows. */
  readonly leader: NodeId | null;
  /** Why asking elsewhere would not help either. */
  readonly reason?: string;
  /** Beside a `reason`: it may have been done all the same, or be done later; nobody knows. */
  readonly unknown?: true;
  /** What else the answer says, for judges: which version it is, how many stood for it. */
  readonly about?: Readonly<Record<string, unknown>>;
}

/** A client's parameters. Times are local µs. */
export interface ClientConfig extends ThinkTime {
  /** The kind of node that it asks. */
  readonly servers: string;
  /** How long it waits for an answer before it asks another server the same. */
  readonly attempt: Micros;
  /** How long it waits in all. */
  readonly timeout: Micros;
  /** Pause after a refusal before it tries another server. */
  readonly retry: Micros;
}

export interface ClientContext<C extends ClientConfig = ClientConfig> extends ClosedLoop {
  readonly id: NodeId;
  readonly servers: readonly NodeId[];
  readonly config: C;
  readonly parameters: Readonly<Record<string, string>>;
  readonly target: NodeId;
  /** How often it has asked for it. */
  readonly attempts: number;
  /** Whether servers have refused each attempt so far, but for one that is under way. */
  readonly refused: boolean;
}

/** What is a protocol's own about its clients. `M`: what they remember beside {@link ClientContext}. */
export interface ClientStrategy<C extends ClientConfig, M extends object> {
  /** What it remembers at its start. */
  remembers(boot: Boot, config: C, servers: readonly NodeId[]): M;
  /** Whom it may ask, in order; by default every node of the kind `config.servers`. */
  servers?(config: C): readonly NodeId[];
  /** The next operation of its workload, which is number `context.op + 1`. */
  thinks(context: ClientContext<C> & M, random: RandomValue): Operation;
  /** Whom it asks first; by default whom it asked last. */
  asks?(context: ClientContext<C> & M, operation: Operation, random: RandomValue): NodeId;
  /** Whom a hand may have it ask for this; by default any of its servers. */
  mayAsk?(f: string, members: Boot["members"]): readonly NodeId[];
  /** Whom it asks again after silence; by default the next server. */
  insists?(context: ClientContext<C> & M): NodeId | null;
  /** What each request says beside the operation. */
  adds?(context: ClientContext<C> & M): object;
  /** What it learns from an answer. */
  learns?(context: ClientContext<C> & M, value: unknown, reply: Received<ClientReply>): Partial<M>;
  /** What it learns from silence, when its patience has ended. */
  misses?(context: ClientContext<C> & M): Partial<M>;
}

/** Why an operation was not done for which no server took itself for the right one until patience ended. */
export const REFUSED = "refused at every attempt";

/** The program of clients with such habits. Their nodes' `config` is a `C`. */
export function defineClient<C extends ClientConfig, M extends object>(
  strategy: ClientStrategy<C, M>,
): Behavior {
  return {
    ...clientMachine(strategy),
    servers: (f, { config, members }) =>
      strategy.mayAsk?.(f, members) ??
      strategy.servers?.(config as C) ??
      members[(config as C).servers] ??
      [],
  };
}

/** What an operation came to that a server refuses for good. */
function refusedOutcome({ unknown }: ClientReply): Outcome {
  return unknown ? "unknown" : "fail";
}

/** The server that it asks next, in order. */
function nextServer({ servers, target }: ClientContext): NodeId {
  return servers[(servers.indexOf(target) + 1) % servers.length] ?? target;
}

const kit = listProtocol<ClientContext, Record<never, never>, ClientRequest>()({
  guards: {
    "has something to ask": ({ queue }) => queue.length > 0,
    working: ({ parameters }) => parameters["workload"] !== "off",
    "answers this": ({ op }, reply: ClientReply) => reply.op === op && reply.ok,
    "refuses for good": ({ op }, { op: answered, ok, reason }: ClientReply) =>
      answered === op && !ok && reason !== undefined,
    "sends elsewhere": ({ op, target }, reply: Received<ClientReply>) =>
      reply.op === op && !reply.ok && reply.reason === undefined && reply.from === target,
  },
  delays: {
    thinkTime,
    attempt: ({ config }) => config.attempt,
    patience: ({ config }) => config.timeout,
    retryDelay: ({ config }) => config.retry,
  },
});
const { assign } = kit;

/** Their state machine. */
function clientMachine<C extends ClientConfig, M extends object>(
  own: ClientStrategy<C, M>,
): Behavior {
  const strategy = own as unknown as ClientStrategy<ClientConfig, object>;

  /** Begins an operation. */
  const begin = <E extends NodeEvent>(next: NextOperation<ClientContext, E>) => [
    assign((client, event: E) => {
      const { via, ...operation } = next(client, event);
      const target = via ?? strategy.asks?.(client, operation, event.random) ?? client.target;
      return { op: client.op + 1, operation, attempts: 0, refused: false, target };
    }),
    kit.call(({ op, operation }) => ({ op, operation: operation! })),
  ];

  return kit.machine({
    id: "client",
    context: ({ input }) => {
      const config = input.config as ClientConfig;
      const servers = strategy.servers?.(config) ?? input.members[config.servers] ?? [];
      return {
        id: input.id,
        servers,
        config,
        parameters: input.settings.parameters,
        target: servers[0] ?? "",
        op: lastOp(input),
        operation: null,
        attempts: 0,
        refused: false,
        queue: [],
        ...strategy.remembers(input, config, servers),
        last: null,
      };
    },
    initial: "idle",
    states: {
      idle: idleState(kit, "busy", begin, (client, { random }: StepInput) =>
        strategy.thinks(client, random),
      ),
      busy: {
        initial: "asking",
        entry: kit.persist(({ op }) => ({ op })),
        on: {
          command: { actions: assign(enqueue) },
          ClientReply: [
            {
              guard: "answers this",
              target: "idle",
              actions: [
                assign((client, reply: Received<ClientReply>) => ({
                  last: { operation: client.operation!, outcome: "ok", value: reply.value },
                  ...strategy.learns?.(client, reply.value, reply),
                })),
                kit.return(({ op }, { value, about }: ClientReply) => ({
                  op,
                  outcome: "ok",
                  value,
                  ...(about && { data: about }),
                })),
              ],
            },
            {
              guard: "refuses for good",
              target: "idle",
              actions: [
                assign(({ operation }, reply: ClientReply) => ({
                  last: {
                    operation: operation!,
                    outcome: refusedOutcome(reply),
                    value: reply.reason,
                  },
                })),
                kit.return(({ op }, reply: ClientReply) => ({
                  op,
                  outcome: refusedOutcome(reply),
                  data: { reason: reply.reason!.replaceAll("-", " "), answered: true },
                })),
              ],
            },
          ],
        },
        after: {
          patience: {
            target: "idle",
            actions: [
              kit.return((client) => ({
                op: client.op,
                outcome: timeoutOutcome(client),
                data: {
                  reason: client.refused ? REFUSED : "nobody answered in time",
                  answered: client.refused,
                },
              })),
              assign((client) => ({
                last: {
                  operation: client.operation!,
                  outcome: timeoutOutcome(client),
                  value: client.refused ? REFUSED : null,
                },
                target: nextServer(client),
                ...strategy.misses?.(client),
              })),
            ],
          },
        },
        states: {
          asking: {
            entry: [
              assign(({ attempts }) => ({ attempts: attempts + 1 })),
              kit.send((client) => ({
                to: client.target,
                message: {
                  type: "ClientRequest",
                  op: client.op,
                  operation: client.operation!,
                  ...strategy.adds?.(client),
                },
              })),
            ],
            after: {
              attempt: {
                target: "asking",
                reenter: true,
                actions: assign((client) => ({
                  refused: false,
                  target: strategy.insists?.(client) ?? nextServer(client),
                })),
              },
            },
            on: {
              ClientReply: {
                guard: "sends elsewhere",
                target: "waiting",
                actions: assign((client, { leader }: ClientReply) => ({
                  refused: client.refused || client.attempts === 1,
                  target: leader !== null && leader !== client.target ? leader : nextServer(client),
                })),
              },
            },
          },
          waiting: { after: { retryDelay: "asking" } },
        },
      },
    },
  });
}
