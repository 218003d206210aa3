/** What the broker and its subscribers send. The producer sends the requests of `client.ts`. */
import type { ClientReply } from "#sdk";

/** A place in the log. Partitions and offsets count from 0. */
export type Position = Readonly<{ partition: number; offset: number }>;

/** An event in the log. `op` is the producer’s number for it. */
export type Entry = Position & Readonly<{ key: string; op: number }>;

/** A consumer’s place in a partition that it has owned since the generation `since`. */
export type Claim = Position & Readonly<{ since: number }>;

/** `seq` grows with each new request of a consumer. A retry and the reply repeat it. */
interface Fields {
  Subscribe: object;
  Subscribed: object;
  Notify: { entry: Entry };
  /** Answered at once if one of these partitions has `least` events to read; else held until one has `most`. */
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

/** The broker’s name, and its kind of node. */
export const BROKER = "broker";
