/** The balancer's configuration and context, and the pure functions that read them. */
import { numberOf, type Boot, type Micros, type NodeId, type Settings } from "#sdk";
import { INITIAL_ROTATION, type RotationState } from "./algorithms.ts";

/** The rule that takes unresponsive servers out of rotation. */
export const HEALTH_CHECK = "health-check";
/** The rule that resends a failed server's requests to other servers. */
export const REDISPATCH = "redispatch";
/** The rule that eventually stops counting an unanswered request against its server. */
export const REQUEST_TIMEOUT = "request-timeout";

/** The kind of the node that represents all the clients. */
export const CLIENTS = "client";
/** The kind of the server nodes. */
export const SERVER = "server";
/** The kind of the load balancer's node. */
export const BALANCER = "balancer";

export interface BalancerConfig {
  /** The time between health checks, in µs on the balancer's clock. */
  readonly interval: Micros;
  /** The number of consecutive missed probes that takes a server out of rotation. */
  readonly fall: number;
  /** The number of consecutive answered probes that brings a server back. */
  readonly rise: number;
  /** The request timeout, in intervals. Clients give up no later than this. */
  readonly timeout: number;
  /** The server that the `weight` parameter applies to. Every other server has a weight of 1. */
  readonly weighed: NodeId;
}

/** The balancer's health record for one server. */
export interface BackendHealth {
  readonly id: NodeId;
  /** Whether the server is in rotation. */
  readonly up: boolean;
  readonly fails: number;
  readonly passes: number;
  /** The latest round of probes that the server answered. */
  readonly answered: number;
  /** The boot count in the server's latest reply, or null before its first reply. */
  readonly start: number | null;
}

/** A request whose server hasn't responded yet. */
export interface Dispatched {
  readonly id: string;
  readonly client: NodeId;
  readonly server: NodeId;
  readonly attempt: number;
  /** The latest round of probes when the request was sent. */
  readonly round: number;
  /** Whether the client already got a response from a server that was presumed dead. */
  readonly answered: boolean;
}

export interface BalancerContext extends Settings {
  readonly id: NodeId;
  readonly config: BalancerConfig;
  readonly servers: readonly BackendHealth[];
  /** The number of unanswered requests at each server. */
  readonly active: readonly number[];
  readonly requests: readonly Dispatched[];
  /** The IDs of recently resent requests that have been answered. A second response may still arrive. */
  readonly repeated: readonly string[];
  readonly rotation: RotationState;
  /** The latest request's ID and server, and the counts that the choice was based on. Only the picture uses it. */
  readonly latestChoice?: {
    readonly id: string;
    readonly index: number;
    readonly compared: readonly number[];
    readonly counts: readonly number[];
  };
  /** The current round of probes. */
  readonly round: number;
  /** Whether this round's probes were sent. They aren't while health checks are off. */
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
    rotation: INITIAL_ROTATION,
    round: 1,
    probing: rules[HEALTH_CHECK] !== false,
  };
}

/** Returns the initial health record. A server is assumed to be healthy until it fails a check. */
function initialHealth(id: NodeId): BackendHealth {
  return { id, up: true, fails: 0, passes: 0, answered: 0, start: null };
}

/** Returns whether a server is in rotation. */
export function isUp({ rules }: Pick<BalancerContext, "rules">, { up }: BackendHealth): boolean {
  return up || rules[HEALTH_CHECK] === false;
}

export function weightOf({ parameters, config }: BalancerContext, id: NodeId): number {
  return id === config.weighed ? numberOf(parameters["weight"] ?? "100%") : 1;
}

/** Returns the indexes of the servers in rotation. */
export function healthyIndexes(context: BalancerContext): readonly number[] {
  return context.servers.map((_, index) => index).filter((i) => isUp(context, context.servers[i]!));
}

/** Returns whether any server is in rotation. */
export function hasServer(context: BalancerContext): boolean {
  return context.servers.some((server) => isUp(context, server));
}
