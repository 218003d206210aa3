/** The messages between the broker and its subscribers. The producer uses the shared client's requests. */
import type { ClientReply } from "#sdk";

/** A position in the log. Partitions and offsets count from 0. */
export type Position = Readonly<{ partition: number; offset: number }>;

/** An event in the log. `op` is the producer’s number for it. */
export type Entry = Position & Readonly<{ key: string; op: number }>;

/** A consumer’s position in a partition. `since` is the generation in which it got the partition. */
export type Claim = Position & Readonly<{ since: number }>;

/** A consumer increments `seq` for each new request. Retries and the reply carry the same number. */
interface Fields {
  Subscribe: object;
  Subscribed: object;
  Notify: { entry: Entry };
  /** The broker replies immediately if a partition has `least` unread events. Otherwise, it waits until one has `most`. */
  Fetch: { positions: readonly Position[]; least: number; most: number };
  Records: { entries: readonly Entry[] };
  OffsetCommit: Claim & { group: string; seq: number };
  CommitReply: { seq: number; ok: boolean };
  Heartbeat: { group: string; generation: number };
  /** The only reply to a heartbeat; it repeats the heartbeat’s generation. */
  Rejoin: { generation: number; removed: boolean };
  JoinGroup: { group: string; seq: number; keeps: readonly number[] };
  Assignment: { seq: number; generation: number; claims: readonly Claim[] };
}

/** The message with this name. */
export type Msg<T extends keyof Fields> = Readonly<{ type: T } & Fields[T]>;

export type TopicMessage = { [T in keyof Fields]: Msg<T> }[keyof Fields] | ClientReply;

/** The broker’s node ID, which is also its kind. */
export const BROKER = "broker";
