/** A server's durable and volatile state. */
import { majority, nodeSelectors, type NodeId, type Settings } from "#sdk";
import { INITIAL, type History, type State, type Zxid } from "./history.ts";

export const NO_GAPS = "no-gaps";
export const LATEST = "latest-history";
export const SYNC = "sync-before-broadcast";

/** What a server has on disk. */
export interface Stored {
  /** The last NEWEPOCH that it has acknowledged: the paper's f.p. */
  readonly acceptedEpoch: number;
  /** The last NEWLEADER that it has acknowledged: the paper's f.a. */
  readonly currentEpoch: number;
  readonly history: History;
  /** The result of the transactions that it has delivered. */
  readonly state: State;
}

export const EMPTY: Stored = {
  acceptedEpoch: 0,
  currentEpoch: 0,
  history: { snapshot: INITIAL, transactions: [] },
  state: INITIAL,
};

/** A server's history as discovery compares it. */
export type Report = Pick<Stored, "currentEpoch" | "history"> & { readonly from: NodeId };

export interface Server extends Stored, Settings {
  readonly id: NodeId;
  readonly peers: readonly NodeId[];
  /** The leader that it follows. */
  readonly leader: NodeId | null;
  /** The peers that have replied in this phase or, during broadcast, since the last quorum check. */
  readonly heard: readonly NodeId[];
  /** How many times it has sent its nomination in this election. */
  readonly nominations: number;
  /** The highest epoch that a CEPOCH has reported. */
  readonly highestEpoch: number;
  /** The latest history that discovery has found. */
  readonly latest: Report | null;
  /** The last zxid that each follower has acknowledged. */
  readonly acks: Readonly<Record<NodeId, Zxid>>;
}

/** A server's volatile state when it neither leads nor follows. */
export const UNATTACHED = {
  leader: null,
  heard: [],
  nominations: 0,
  highestEpoch: 0,
  latest: null,
  acks: {},
};

export const servers = nodeSelectors<Server, Partial<Stored>>("server");

export const quorumOf = ({ peers }: Server): number => majority(peers.length + 1);
