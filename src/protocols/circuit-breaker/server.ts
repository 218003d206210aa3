/** The server that all callers share. The `speed` parameter slows down its workers. */
import { defineQueueServer, numberOf, type QueueContext } from "#sdk";

/** Returns the server's speed as a fraction of its full speed. */
export function speedOf({ parameters }: Pick<QueueContext, "parameters">): number {
  return numberOf(parameters["speed"] ?? "100%");
}

/** The server. Its node's `config` is a `QueueConfig`. */
export const serverNode = defineQueueServer(speedOf);
