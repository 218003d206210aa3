/** What the bully and the ring share: their messages, what a node knows, and what it tells of itself. The higher number is stronger. */
import type { Boot, Micros, NodeId, Settings } from "#sdk";

/** On the ring it travels on, so it names the candidate that it is for. */
export interface Election {
  readonly type: "Election";
  readonly candidate: NodeId;
}
/** A stronger node is there and takes over. Only the bully has it. */
export interface Ok {
  readonly type: "OK";
}
/** Tells who has won. */
export interface Coordinator {
  readonly type: "Coordinator";
  readonly leader: NodeId;
}
/** The leader's heartbeat. Only the bully has it. */
export interface Alive {
  readonly type: "Alive";
  readonly leader: NodeId;
}
export type ElectionMessage = Election | Ok | Coordinator | Alive;

export interface ElectionConfig {
  /** How long a node on the ring waits for the end of an election before it calls another, in local µs. */
  readonly timeout: Micros;
}

/** What a node knows. All of it is in memory. */
export interface Elector extends Pick<Settings, "rules">, ElectionConfig {
  readonly id: NodeId;
  /** All nodes, this one too, as they sit on the ring. */
  readonly seats: readonly NodeId[];
  /** Whom it takes for the leader. */
  readonly leader: NodeId | null;
}

export const ELECTOR = "elector";

export function electorOf({ id, members, settings: { rules }, config }: Boot): Elector {
  return { id, seats: members[ELECTOR]!, rules, leader: null, ...(config as ElectionConfig) };
}

/** A node is as strong as the number in its name. */
export const strengthOf = (id: NodeId): number => Number(id.slice(1));

/** Off: a node on the ring passes on every candidate, also weaker ones. */
export const SWALLOW_SMALLER = "swallow-smaller";
/** Off: a node that was told “OK” by a stronger node declares itself leader all the same. */
export const OK_SILENCES = "ok-silences";
