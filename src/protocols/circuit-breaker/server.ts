/** The server that everybody calls: its workers slow down when the lesson's knob says so. */
import { defineQueueServer, numberOf, type QueueContext } from "#sdk";

/** The share of its full speed at which it works now. */
export function speedOf({ parameters }: Pick<QueueContext, "parameters">): number {
  return numberOf(parameters["speed"] ?? "100%");
}

/** The server. `config` of its node is `QueueConfig`. */
export const serverNode = defineQueueServer(speedOf);
