/** The swarm's messages and state. The messages have BitTorrent's names, and each carries its sender's bitfield. */
import type { Micros, NodeId, Settings } from "#sdk";
import type { Bitfield } from "./bitfield.ts";

interface BitfieldMessage<T extends string> {
  readonly type: T;
  readonly have: Bitfield;
}
/** Invites the receiver to request one chunk. The server also lists the chunks that it has already uploaded. */
export type Unchoke = BitfieldMessage<"Unchoke"> & { readonly uploaded?: Bitfield };
export type Request = BitfieldMessage<"Request"> & { readonly chunk: number };
/** Delivers a chunk when its upload finishes. */
export type Piece = BitfieldMessage<"Piece"> & { readonly chunk: number };
export type SwarmMessage =
  | Unchoke
  | Request
  | Piece
  | BitfieldMessage<"NotInterested">
  | BitfieldMessage<"Have">;

export interface NodeConfig {
  readonly chunks: number;
  /** The peers that this node can upload to. The server lists every peer, and no peer lists the server. */
  readonly neighbors: readonly NodeId[];
  /** The time to upload one chunk, in local µs. */
  readonly uploadTime: Micros;
  /** A free rider never uploads. */
  readonly role: "server" | "peer" | "free rider";
}

/** The state that survives a crash. */
export interface NodeDisk {
  readonly have: Bitfield;
  /** The chunks that the server has uploaded at least once. Peers don't use this. */
  readonly uploaded: Bitfield;
}

export interface SwarmNode extends NodeDisk, NodeConfig, Settings {
  /** Each other node's bitfield, as of its latest message. */
  readonly known: Readonly<Record<NodeId, Bitfield>>;
  /** The downloads in progress. After `until` on the monotonic clock, the chunk can be requested from someone else. */
  readonly fetching: readonly {
    readonly from: NodeId;
    readonly chunk: number;
    readonly until: Micros;
  }[];
  /** The neighbors that sent its most recent chunks, with one entry per chunk. */
  readonly givers: readonly NodeId[];
  /** The neighbors that recently declined an unchoke or didn't reply. */
  readonly declined: readonly NodeId[];
  /** The number of unchokes so far, the latest unchoked peer, and the chunk that it requested. */
  readonly unchokes: number;
  readonly to: NodeId | null;
  readonly chunk: number | null;
}

export const SERVER = "server";
export const PEER = "peer";

/** With this rule off, a peer requests the first chunk that it lacks. */
export const RAREST_FIRST = "rarest-first";
/** With this rule off, a peer unchokes a random interested neighbor. */
export const TIT_FOR_TAT = "tit-for-tat";
