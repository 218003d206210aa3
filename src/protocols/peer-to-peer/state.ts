/** What the server and the peers send, and what they remember. The messages have BitTorrent's names, and each tells what its sender has. */
import type { Micros, NodeId, Settings } from "#sdk";
import type { Bitfield } from "./bitfield.ts";

interface BitfieldMessage<T extends string> {
  readonly type: T;
  readonly have: Bitfield;
}
/** “You may ask me for one chunk.” The server adds which chunks it has ever uploaded. */
export type Unchoke = BitfieldMessage<"Unchoke"> & { readonly uploaded?: Bitfield };
export type Request = BitfieldMessage<"Request"> & { readonly chunk: number };
/** The end of a chunk's upload. */
export type Piece = BitfieldMessage<"Piece"> & { readonly chunk: number };
export type SwarmMessage =
  | Unchoke
  | Request
  | Piece
  | BitfieldMessage<"NotInterested">
  | BitfieldMessage<"Have">;

export interface NodeConfig {
  readonly chunks: number;
  /** Those to which it may upload. The server has all peers, and is nobody's neighbour. */
  readonly neighbors: readonly NodeId[];
  /** How long its uplink needs for one chunk, in local µs. */
  readonly uploadTime: Micros;
  /** A free rider never uploads. */
  readonly role: "server" | "peer" | "free rider";
}

/** What a crash leaves in place. */
export interface NodeDisk {
  readonly have: Bitfield;
  /** Of the server: the chunks that it has uploaded at least once. */
  readonly uploaded: Bitfield;
}

export interface SwarmNode extends NodeDisk, NodeConfig, Settings {
  /** What each other node has, by its last message. */
  readonly known: Readonly<Record<NodeId, Bitfield>>;
  /** What it has asked for and from whom; after `until`, by its monotonic clock, it may ask another. */
  readonly fetching: readonly {
    readonly from: NodeId;
    readonly chunk: number;
    readonly until: Micros;
  }[];
  /** The neighbours that sent its last chunks, once for each chunk. */
  readonly givers: readonly NodeId[];
  /** Who has just wanted nothing, or has not answered. */
  readonly declined: readonly NodeId[];
  /** How often it has unchoked somebody, whom last, and which chunk that one has asked for. */
  readonly unchokes: number;
  readonly to: NodeId | null;
  readonly chunk: number | null;
}

export const SERVER = "server";
export const PEER = "peer";

/** Off: a peer asks for the lowest chunk that it lacks. */
export const RAREST_FIRST = "rarest-first";
/** Off: a peer unchokes any interested neighbour, at random. */
export const TIT_FOR_TAT = "tit-for-tat";
