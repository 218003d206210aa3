/** The messages between the directory, the shards, and the clients, and the IDs that they share. */
import type { ClientReply, ClientRequest, NodeId, Received } from "#sdk";
import type { Range, RangeMap } from "./ranges.ts";

export const DIRECTORY = "dir";
export const SHARD = "shard";

export const SPLIT = "split-hot-range";
export const CATCH_UP = "send-changes";
export const FENCE = "fence-old-owner";

/**
 * A stored value. `writers` holds each client's last write, and it moves with the row so that no write is applied
 * twice.
 */
interface Row {
  readonly value: unknown;
  readonly writers: Readonly<Record<NodeId, number>>;
}
export type Rows = Readonly<Record<string, Row>>;

/** The slots that were read, batch by batch. */
export type Hits = readonly (readonly number[])[];

/** `range` names its new owner. `version` is the one that the map will have after the move. */
export interface Move {
  readonly version: number;
  readonly source: NodeId;
  readonly range: Range;
}

/** A shard's reply includes the key's range, for the client's cache. */
type Reply = ClientReply & { readonly range?: Range };

export type ShardingMessage = Readonly<
  | ClientRequest
  | Reply
  | { type: "Read"; id: number; batch: number; keys: readonly number[] }
  // Reads that are neither served nor refused were shed, because the shard had no time for them.
  | { type: "Values"; id: number; rows: Rows; served: number; refused: readonly number[] }
  | { type: "GetMap" }
  | { type: "Map"; version: number; map: RangeMap }
  | { type: "Poll"; round: number }
  | { type: "Load"; round: number; hits: Hits }
  | { type: "Move"; move: Move }
  | { type: "Copy"; move: Move; rows: Rows }
  | { type: "Copied"; move: Move }
  | { type: "Handover"; move: Move; rows: Rows }
  | { type: "Accepted"; move: Move }
  | { type: "Moved"; move: Move }
>;

/** A message of this type, as its receiver sees it. */
export type ReceivedMessage<T> = Received<Extract<ShardingMessage, { type: T }>>;

/** Returns the reply to a client's operation, which is a success unless `more` overrides it. */
export function answer(op: number, more: Partial<Reply> = {}): ShardingMessage {
  return { type: "ClientReply", op, ok: true, value: null, leader: null, ...more };
}
