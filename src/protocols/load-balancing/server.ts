/** A server behind the balancer. It has one worker and an unbounded queue. */
import {
  defineQueueServer,
  numberOf,
  type NodeId,
  type QueueConfig,
  type QueueContext,
} from "#sdk";

export interface ServerConfig extends QueueConfig {
  /** The server that the `speed` parameter applies to. */
  readonly slow: NodeId;
}

/** Returns a server's current speed as a fraction of full speed. */
export function speedOf({ id, config, parameters }: QueueContext): number {
  return id === (config as ServerConfig).slow ? numberOf(parameters["speed"] ?? "100%") : 1;
}

/** A server. Its node's `config` is a {@link ServerConfig}. */
export const serverNode = defineQueueServer(speedOf);
