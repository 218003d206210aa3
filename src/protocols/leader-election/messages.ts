/** The messages of the bully and ring algorithms. */
import type { NodeId } from "#sdk";

/** Starts an election. It names its candidate because nodes on the ring forward it. */
export interface Election {
  readonly type: "Election";
  readonly candidate: NodeId;
}
/** Tells a candidate that a node with a higher ID is taking over. Only the bully algorithm uses it. */
export interface Ok {
  readonly type: "OK";
}
/** Announces the winner. */
export interface Coordinator {
  readonly type: "Coordinator";
  readonly leader: NodeId;
}
/** The leader's heartbeat. Only the bully algorithm uses it. */
export interface Alive {
  readonly type: "Alive";
  readonly leader: NodeId;
}
export type ElectionMessage = Election | Ok | Coordinator | Alive;
