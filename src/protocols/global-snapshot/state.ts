/** What banks send, and what they remember. */
import type { NodeId, Settings } from "#sdk";
import type { Channel } from "./channel.ts";

export interface Payment {
  readonly type: "Payment";
  readonly number: number;
  readonly amount: number;
}
/** “All that I have sent before this belongs to the snapshot.” */
export interface Marker {
  readonly type: "Marker";
  readonly number: number;
  readonly snapshot: number;
}
/** What travels in a channel. */
export type Carried = Payment | Marker;
/** “I have all your messages up to this number.” It belongs to the channels, not to the algorithm. */
export interface Ack {
  readonly type: "Ack";
  readonly received: number;
}
export type BankMessage = Carried | Ack;

/** One bank's part of a snapshot. */
export interface Part {
  readonly snapshot: number;
  readonly balance: number;
  /** The coins recorded in each incoming channel, by its sender. */
  readonly coins: Readonly<Record<NodeId, number>>;
  /** The senders whose marker has not come yet. */
  readonly awaited: readonly NodeId[];
}

/** All of it is written in each step, so a crash only loses the messages that come while the bank is down. */
export interface BankDisk {
  readonly balance: number;
  /** How many it has made. */
  readonly payments: number;
  readonly channels: Readonly<Record<NodeId, Channel<Carried>>>;
  /** Its parts of the last snapshots, the oldest first; all unfinished ones are among them. */
  readonly parts: readonly Part[];
}

export interface Bank extends BankDisk, Settings {
  /** The others, beginning with the next one. */
  readonly peers: readonly NodeId[];
  /** Whether it starts snapshots by itself. */
  readonly initiates: boolean;
}

export const BANK = "bank";
/** Each bank's balance at the start, in coins. */
export const CAPITAL = 100;

/** Off: messages are handled in the order of their arrival, so payments and markers overtake each other. */
export const FIFO_CHANNELS = "fifo-channels";
/** Off: only balances are recorded. */
export const RECORD_CHANNELS = "record-channels";

/** The number of the last snapshot for which it has recorded its balance; 0 before the first. */
export const lastOf = ({ parts }: BankDisk): number => parts.at(-1)?.snapshot ?? 0;

export const isOpen = ({ awaited }: Part): boolean => awaited.length > 0;

export const inChannels = ({ coins }: Part): number =>
  Object.values(coins).reduce((sum, coin) => sum + coin, 0);
