/** A server behind the balancer: one worker, and a speed that the lesson's knob takes from one of them. */
import {
  defineQueueServer,
  numberOf,
  type NodeId,
  type QueueConfig,
  type QueueContext,
} from "#sdk";

export interface ServerConfig extends QueueConfig {
  /** The server that the knob slows down. */
  readonly slow: NodeId;
}

/** The share of its full speed at which a server works now. */
export function speedOf({ id, config, parameters }: QueueContext): number {
  return id === (config as ServerConfig).slow ? numberOf(parameters["speed"] ?? "100%") : 1;
}

/** A server. `config` of its node is {@link ServerConfig}. */
export const serverNode = defineQueueServer(speedOf);
