/**
 * The operator: pings the servers, and when the primary has been silent for too long, or a client calls, makes another one primary.
 * It begins a new epoch: the servers it reaches promise to take no more updates of older ones and say what they have. Two of three
 * are enough: whatever was acknowledged by a primary and a backup is at one of them. Of those it promotes the one whose log is the
 * most complete: the one that has followed the newest epoch, and of these the longest.
 *
 * It is the only one to count epochs, and keeps them on disk; so two primaries never share one. While it is down nobody fails over, and
 * everything else goes on. Several operators that have to agree are another lesson.
 */
import {
  listProtocol,
  type ClientReply,
  type ClientRequest,
  type Micros,
  type NodeId,
  type Received,
  type Settings,
} from "#sdk";
import type {
  Epoch,
  Ping,
  Pong,
  Promote,
  Seal,
  Sealed,
  LogPosition,
  ReplicationMessage,
} from "./messages.ts";
import type { logEvents } from "./text.ts";
import { failoverQuorum, LONGEST_LOG } from "./state.ts";

/** Times are local µs. */
export interface OperatorConfig {
  /** Who is primary at the very beginning. */
  readonly first: NodeId;
  readonly ping: Micros;
  /** So long the primary may be silent. */
  readonly suspicion: Micros;
}

/** A client that has called for a failover. */
interface Caller {
  readonly client: NodeId;
  readonly op: number;
}

export interface OperatorContext extends Settings {
  readonly id: NodeId;
  readonly servers: readonly NodeId[];
  readonly config: OperatorConfig;
  /** The epoch that it has begun last. On disk. */
  readonly epoch: Epoch;
  /** Whom it has made that epoch's primary; null as long as it has not chosen. On disk. */
  readonly primary: NodeId | null;
  /** Who was primary before. */
  readonly former: NodeId | null;
  /** Who has promised this epoch, in the order of their answers. */
  readonly sealed: Readonly<Record<NodeId, LogPosition>>;
  readonly callers: readonly Caller[];
  /** The last call of each client that it has answered: a repeated one is the same. */
  readonly served: Readonly<Record<NodeId, number>>;
}

/** Whether a log is more complete than another. */
export function isMoreComplete(a: LogPosition, b: LogPosition): boolean {
  return a.synced > b.synced || (a.synced === b.synced && a.length > b.length);
}

/** Whom to promote of those who have promised: the most complete log, and of equals one that was not primary before. */
export function choose({
  sealed,
  former,
  rules,
}: Pick<OperatorContext, "sealed" | "former" | "rules">): NodeId {
  const answered = Object.keys(sealed);
  const others = answered.filter((id) => id !== former);
  const [first = "", ...rest] = [...others, ...answered.filter((id) => id === former)];
  if (rules[LONGEST_LOG] === false) return first;
  return rest.reduce((best, id) => (isMoreComplete(sealed[id]!, sealed[best]!) ? id : best), first);
}

const builder = listProtocol<OperatorContext, typeof logEvents, ReplicationMessage>()({
  guards: {
    "has not chosen": ({ primary }) => primary === null,
    "acts by itself": ({ parameters }) => parameters["failover"] !== "by-hand",
    "is the primary's": (operator, { from, epoch, primary }: Received<Pong>) =>
      primary && from === operator.primary && epoch === operator.epoch,
    "promises this epoch": (operator, { from, epoch }: Received<Sealed>) =>
      epoch === operator.epoch && !(from in operator.sealed),
    "a quorum has promised": ({ sealed, servers, parameters }) =>
      Object.keys(sealed).length >= failoverQuorum(parameters, servers.length),
    "is no call": (_, { operation }: ClientRequest) => operation.f !== "failover",
    "has been done": ({ served }, { from, op }: Received<ClientRequest>) =>
      served[from] !== undefined && served[from] >= op,
  },
  delays: {
    pingInterval: ({ config }) => config.ping,
    suspicion: ({ config }) => config.suspicion,
  },
});
const { broadcast, assign, log, restart, send, sendEach } = builder;

const persist = builder.persist(({ epoch, primary }) => ({ epoch, primary }));

const ping = broadcast(({ servers, epoch, primary }) => ({
  to: servers,
  message: { type: "Ping", epoch, primary: primary ?? "" } satisfies Ping,
}));
const promote = broadcast(({ servers, epoch, primary }) => ({
  to: servers,
  message: { type: "Promote", epoch, primary: primary ?? "" } satisfies Promote,
}));
const sealOthers = broadcast(({ servers, sealed, epoch }) => ({
  to: servers.filter((id) => !(id in sealed)),
  message: { type: "Seal", epoch } satisfies Seal,
}));

function replyTo(to: NodeId, op: number, ok: boolean, details: Partial<ClientReply>) {
  const message: ClientReply = {
    type: "ClientReply",
    op,
    ok,
    value: null,
    leader: null,
    ...details,
  };
  return { to, message };
}

/** Requests that begin no failover. */
const others = [
  {
    guard: "is no call",
    actions: send(({ primary }, { from, op }: Received<ClientRequest>) =>
      replyTo(from, op, false, { leader: primary }),
    ),
  },
  {
    guard: "has been done",
    actions: send(({ primary }, { from, op }: Received<ClientRequest>) =>
      replyTo(from, op, true, { value: primary }),
    ),
  },
] as const;
const queueCall = assign(({ callers }, { from, op }: Received<ClientRequest>) => ({
  callers: [...callers.filter(({ client }) => client !== from), { client: from, op }],
}));

const atWork = {
  guard: "is the primary's",
  target: "watching",
  actions: [
    log("at-work", ({ epoch, primary }) => ({ epoch, primary: primary ?? "" })),
    sendEach(({ callers, primary }) =>
      callers.map(({ client, op }) => replyTo(client, op, true, { value: primary })),
    ),
    assign(({ callers, served }) => ({
      callers: [],
      served: { ...served, ...Object.fromEntries(callers.map(({ client, op }) => [client, op])) },
    })),
  ],
} as const;

const failOver = {
  guard: "acts by itself",
  target: "sealing",
  actions: log("suspects", ({ primary, epoch }) => ({ primary: primary ?? "", epoch })),
} as const;
const suspicion = [
  failOver,
  {
    target: "alarmed",
    actions: log("alarm", ({ primary, epoch }) => ({ primary: primary ?? "", epoch })),
  },
] as const;

/** The operator. `config` of its node is {@link OperatorConfig}. */
export const operator = builder.machine({
  id: "operator",
  context: ({ input }) => {
    const config = input.config as OperatorConfig;
    const disk = input.disk as Pick<Partial<OperatorContext>, "epoch" | "primary">;
    return {
      id: input.id,
      servers: input.members["server"] ?? [],
      config,
      parameters: input.settings.parameters,
      rules: input.settings.rules,
      epoch: disk.epoch ?? 1,
      primary: disk.primary === undefined ? config.first : disk.primary,
      former: null,
      sealed: {},
      callers: [],
      served: {},
    };
  },
  initial: "starting",
  on: {
    ClientRequest: [
      ...others,
      {
        target: ".sealing",
        actions: [
          queueCall,
          log("called", ({ primary }, { from }) => ({
            client: from,
            primary: primary ?? "",
          })),
        ],
      },
    ],
  },
  states: {
    starting: {
      entry: persist,
      always: [{ guard: "has not chosen", target: "sealing" }, { target: "watching" }],
    },
    watching: {
      entry: ping,
      on: { Pong: { guard: "is the primary's", actions: restart("suspicion") } },
      after: { pingInterval: { actions: [ping, restart("pingInterval")] }, suspicion },
    },
    /** It has seen that the primary is silent, and waits for a human's word. */
    alarmed: {
      on: { Pong: atWork },
      after: { pingInterval: [failOver, { actions: [ping, restart("pingInterval")] }] },
    },
    sealing: {
      entry: [
        assign(({ epoch, primary, former }) => ({
          epoch: epoch + 1,
          former: primary ?? former,
          primary: null,
          sealed: {},
        })),
        persist,
        log("epoch-begun", ({ epoch, servers }) => ({ epoch, servers })),
        sealOthers,
      ],
      always: {
        guard: "a quorum has promised",
        target: "promoting",
        actions: [
          assign((operator) => ({ primary: choose(operator) })),
          persist,
          log("chose", ({ epoch, primary, sealed, rules }) => ({
            epoch,
            primary: primary ?? "",
            length: sealed[primary ?? ""]?.length ?? 0,
            answered: Object.keys(sealed),
            longest: rules[LONGEST_LOG] !== false,
          })),
        ],
      },
      on: {
        Sealed: {
          guard: "promises this epoch",
          actions: assign(({ sealed }, { from, synced, length }) => ({
            sealed: { ...sealed, [from]: { synced, length } },
          })),
        },
        ClientRequest: [...others, { actions: queueCall }],
      },
      after: { pingInterval: { actions: [sealOthers, restart("pingInterval")] } },
    },
    promoting: {
      entry: promote,
      on: { Pong: atWork, ClientRequest: [...others, { actions: queueCall }] },
      after: { pingInterval: { actions: [promote, restart("pingInterval")] }, suspicion },
    },
  },
});
