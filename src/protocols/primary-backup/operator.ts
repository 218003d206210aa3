/**
 * The operator pings the servers and runs a failover when the primary times out or a client requests one. It starts a
 * new epoch and seals the servers, which makes them reject updates from older epochs and report their logs. Two of
 * three replies are enough, because a write that reached the primary and one backup is on at least one of them. It then
 * promotes the server that synced in the newest epoch, breaking ties by log length.
 *
 * Only the operator assigns epochs, and it keeps them on disk, so no two primaries share one. While it's down, the
 * servers keep working, but there can be no failover.
 */
import {
  protocol,
  type ProtocolNode,
  type ClientRequest,
  type Micros,
  type NodeId,
  type Received,
  type Settings,
  type StepInput,
} from "#sdk";
import type { Epoch, Pong, Sealed, LogPosition, ReplicationMessage } from "./messages.ts";
import type { logEvents } from "./text.ts";
import { backupsRequested, failoverQuorum, LONGEST_LOG } from "./state.ts";

/** Times are local µs. */
export interface OperatorConfig {
  /** The initial primary. */
  readonly first: NodeId;
  readonly ping: Micros;
  /** How long the primary can be silent before the operator suspects it. */
  readonly suspicion: Micros;
  /**
   * How long a failover waits for every backup. After that, it settles for the fewest servers that the replication mode
   * allows, which can be a minority. By default, a failover always needs {@link failoverQuorum}.
   */
  readonly sealTimeout?: Micros;
}

/** A client that requested a failover. */
interface Caller {
  readonly client: NodeId;
  readonly op: number;
}

export interface OperatorContext extends Settings {
  readonly id: NodeId;
  readonly servers: readonly NodeId[];
  readonly config: OperatorConfig;
  /** The latest epoch that the operator started. */
  readonly epoch: Epoch;
  /** That epoch's primary, or null until the operator chooses one. */
  readonly primary: NodeId | null;
  /** The previous primary. */
  readonly former: NodeId | null;
  /** The servers that are sealed for this epoch, in the order that they replied. */
  readonly sealed: Readonly<Record<NodeId, LogPosition>>;
  /** When the latest epoch started, on the monotonic clock. */
  readonly sealingSince: Micros;
  readonly callers: readonly Caller[];
  /** Each client's last completed failover request, for recognizing retries. */
  readonly served: Readonly<Record<NodeId, number>>;
}

/** Whether a log is more complete than another. */
export function isMoreComplete(a: LogPosition, b: LogPosition): boolean {
  return a.synced > b.synced || (a.synced === b.synced && a.length > b.length);
}

/** Picks the sealed server with the most complete log. In a tie, it avoids the previous primary. */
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

/** Whether enough servers are sealed for the operator to choose a primary. */
function hasQuorum(operator: OperatorContext, { monotonic }: StepInput): boolean {
  const { sealed, servers, parameters, former, config, sealingSince } = operator;
  const answered = Object.keys(sealed);
  if (config.sealTimeout === undefined)
    return answered.length >= failoverQuorum(parameters, servers.length);
  if (monotonic - sealingSince < config.sealTimeout)
    return answered.filter((id) => id !== former).length >= servers.length - 1;
  // An asynchronous primary guarantees nothing. Otherwise, one of the sealed servers must have every acknowledged write.
  const copies = backupsRequested(parameters, servers.length - 1);
  return answered.length >= (copies === 0 ? 1 : servers.length - copies);
}

const { machine, action, restartTimer } = protocol<
  ReplicationMessage,
  typeof logEvents,
  OperatorContext
>()({
  initialContext: ({ id, members, config, settings }) => ({
    id,
    servers: members["server"] ?? [],
    config: config as OperatorConfig,
    parameters: settings.parameters,
    rules: settings.rules,
    epoch: 1,
    primary: (config as OperatorConfig).first,
    former: null,
    sealed: {},
    sealingSince: 0,
    callers: [],
    served: {},
  }),
  durable: ["epoch", "primary"],
  guards: {
    "has not chosen": ({ primary }) => primary === null,
    "failover is automatic": ({ parameters }) => parameters["failover"] !== "by-hand",
    "is from the primary": (operator, { from, epoch, primary }: Received<Pong>) =>
      primary && from === operator.primary && epoch === operator.epoch,
    "is a new reply for this epoch": (operator, { from, epoch }: Received<Sealed>) =>
      epoch === operator.epoch && !(from in operator.sealed),
    "a quorum is sealed": hasQuorum,
    "is a read or write": (_, { operation }: ClientRequest) => operation.f !== "failover",
    "is already done": ({ served }, { from, op }: Received<ClientRequest>) =>
      served[from] !== undefined && served[from] >= op,
  },
  delays: {
    pingInterval: ({ config }) => config.ping,
    suspicion: ({ config }) => config.suspicion,
  },
});

type Operator = ProtocolNode<ReplicationMessage, typeof logEvents, OperatorContext>;

function currentPrimary({ context: { epoch, primary } }: Operator) {
  return { epoch, primary: primary ?? "" };
}

function confirmFailover(node: Operator, client: NodeId, op: number): void {
  node.send(client, {
    type: "ClientReply",
    op,
    ok: true,
    value: node.context.primary,
    leader: null,
  });
}

const ping = action((node) =>
  node.send(node.context.servers, { type: "Ping", ...currentPrimary(node) }),
);

const promote = action((node) =>
  node.send(node.context.servers, { type: "Promote", ...currentPrimary(node) }),
);

const beginEpoch = action((node) => {
  const { primary, former, servers } = node.context;
  const epoch = node.context.epoch + 1;
  node.assign({
    epoch,
    former: primary ?? former,
    primary: null,
    sealed: {},
    sealingSince: node.monotonic,
  });
  node.log("epoch-begun", { epoch, servers });
});

const sealRemaining = action((node) => {
  const { servers, sealed, epoch } = node.context;
  node.send(
    servers.filter((id) => !(id in sealed)),
    { type: "Seal", epoch },
  );
});

const recordSealed = action((node, { from, synced, length }: Received<Sealed>) =>
  node.assign({ sealed: { ...node.context.sealed, [from]: { synced, length } } }),
);

const choosePrimary = action((node) => {
  const { epoch, sealed, rules } = node.context;
  const primary = choose(node.context);
  node.assign({ primary });
  node.log("chose", {
    epoch,
    primary,
    length: sealed[primary]?.length ?? 0,
    answered: Object.keys(sealed),
    longest: rules[LONGEST_LOG] !== false,
  });
});

const finishFailover = action((node) => {
  const { callers, served } = node.context;
  node.log("at-work", currentPrimary(node));
  for (const { client, op } of callers) confirmFailover(node, client, op);
  node.assign({
    callers: [],
    served: { ...served, ...Object.fromEntries(callers.map(({ client, op }) => [client, op])) },
  });
});

const redirect = action((node, { op }: ClientRequest) =>
  node.reply({ type: "ClientReply", op, ok: false, value: null, leader: node.context.primary }),
);

const confirmAgain = action((node, { from, op }: Received<ClientRequest>) =>
  confirmFailover(node, from, op),
);

const queueRequest = action((node, { from, op }: Received<ClientRequest>) => {
  const others = node.context.callers.filter(({ client }) => client !== from);
  node.assign({ callers: [...others, { client: from, op }] });
});

const logRequest = action((node, { from }: Received<ClientRequest>) =>
  node.log("called", { client: from, primary: node.context.primary ?? "" }),
);

/** The transitions for requests that don't start a failover. */
const otherRequests = [
  { guard: "is a read or write", actions: redirect },
  { guard: "is already done", actions: confirmAgain },
] as const;

const primaryResponds = {
  guard: "is from the primary",
  target: "watching",
  actions: finishFailover,
} as const;

const failOver = {
  guard: "failover is automatic",
  target: "sealing",
  actions: action((node) => node.log("suspects", currentPrimary(node))),
} as const;

const suspicion = [
  failOver,
  { target: "alarmed", actions: action((node) => node.log("alarm", currentPrimary(node))) },
] as const;

/** The operator. Its node's `config` is an {@link OperatorConfig}. */
export const operator = machine({
  id: "operator",
  initial: "starting",
  on: {
    ClientRequest: [...otherRequests, { target: ".sealing", actions: [queueRequest, logRequest] }],
  },
  states: {
    starting: {
      entry: action((node) => node.persist()),
      always: [{ guard: "has not chosen", target: "sealing" }, { target: "watching" }],
    },
    watching: {
      entry: ping,
      on: { Pong: { guard: "is from the primary", actions: restartTimer("suspicion") } },
      after: { pingInterval: { actions: [ping, restartTimer("pingInterval")] }, suspicion },
    },
    /** The primary has timed out, and the operator is waiting for a manual failover request. */
    alarmed: {
      on: { Pong: primaryResponds },
      after: { pingInterval: [failOver, { actions: [ping, restartTimer("pingInterval")] }] },
    },
    sealing: {
      entry: [beginEpoch, sealRemaining],
      always: { guard: "a quorum is sealed", target: "promoting", actions: choosePrimary },
      on: {
        Sealed: { guard: "is a new reply for this epoch", actions: recordSealed },
        ClientRequest: [...otherRequests, { actions: queueRequest }],
      },
      after: { pingInterval: { actions: [sealRemaining, restartTimer("pingInterval")] } },
    },
    promoting: {
      entry: promote,
      on: { Pong: primaryResponds, ClientRequest: [...otherRequests, { actions: queueRequest }] },
      after: { pingInterval: { actions: [promote, restartTimer("pingInterval")] }, suspicion },
    },
  },
});
