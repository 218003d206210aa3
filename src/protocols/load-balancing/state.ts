/** The balancer's configuration and context, and the pure functions that read them. */
import { numberOf, type Boot, type Micros, type NodeId, type Settings } from "#sdk";
import { INITIAL_ROTATION, type RotationState } from "./algorithms.ts";

/** Servers that do not answer are taken out. */
export const HEALTH_CHECK = "health-check";
/** What a dead server had is sent to another. */
export const REDISPATCH = "redispatch";
/** A request that gets no answer counts against its server for a while only. */
export const REQUEST_TIMEOUT = "request-timeout";

/** The kind of the node that asks for everybody. */
export const CLIENTS = "client";
/** The kind of the nodes that serve. */
export const SERVER = "server";
/** The kind of the node that chooses. */
export const BALANCER = "balancer";

export interface BalancerConfig {
  /** Between two probes of a server, in local µs. */
  readonly interval: Micros;
  /** So many probes in a row that are not answered by the next one take a server out. */
  readonly fall: number;
  /** So many in a row that are answered bring it back. */
  readonly rise: number;
  /** For how many intervals it waits for the answer to a request. Clients wait no longer. */
  readonly timeout: number;
  /** The server whose weight is the knob's; all others weigh 1. */
  readonly weighed: NodeId;
}

/** What the balancer knows of one server. */
export interface BackendHealth {
  readonly id: NodeId;
  /** Whether it is in the rotation. */
  readonly up: boolean;
  readonly fails: number;
  readonly passes: number;
  /** The last round of probes that it has answered. */
  readonly answered: number;
  /** Which of its starts answered last; null before the first answer. */
  readonly start: number | null;
}

/** A request that was sent to a server and has not come back from it. */
export interface Dispatched {
  readonly id: string;
  readonly client: NodeId;
  readonly server: NodeId;
  readonly attempt: number;
  /** The last round of probes before it was sent. */
  readonly round: number;
  /** Its client has had its answer from a server that was taken for dead. */
  readonly answered: boolean;
}

export interface BalancerContext extends Settings {
  readonly id: NodeId;
  readonly config: BalancerConfig;
  readonly servers: readonly BackendHealth[];
  /** For each server, the requests that were sent to it and are not answered. */
  readonly active: readonly number[];
  readonly requests: readonly Dispatched[];
  /** The last requests that two servers have had and one has answered: the other may answer, too. */
  readonly repeated: readonly string[];
  readonly rota: RotationState;
  /** The round of probes under way. */
  readonly round: number;
  /** Whether that round was sent at all. */
  readonly probing: boolean;
}

export function initialContext(input: Boot): BalancerContext {
  const { rules, parameters } = input.settings;
  const servers = (input.members[SERVER] ?? []).map(initialHealth);
  return {
    id: input.id,
    config: input.config as BalancerConfig,
    parameters,
    rules,
    servers,
    active: servers.map(() => 0),
    requests: [],
    repeated: [],
    rota: INITIAL_ROTATION,
    round: 1,
    probing: rules[HEALTH_CHECK] !== false,
  };
}

/** A server is taken for up until it fails. */
function initialHealth(id: NodeId): BackendHealth {
  return { id, up: true, fails: 0, passes: 0, answered: 0, start: null };
}

/** Whether a server may be chosen. */
export function isUp({ rules }: Pick<BalancerContext, "rules">, { up }: BackendHealth): boolean {
  return up || rules[HEALTH_CHECK] === false;
}

export function weightOf({ parameters, config }: BalancerContext, id: NodeId): number {
  return id === config.weighed ? numberOf(parameters["weight"] ?? "100%") : 1;
}

/** The places of the servers that may be chosen. */
export function healthyIndexes(context: BalancerContext): readonly number[] {
  return context.servers.flatMap((server, index) => (isUp(context, server) ? [index] : []));
}
