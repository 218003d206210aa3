/** What servers, master and clients send each other, and the names that they share. */
import { SECOND, type ClientReply, type ClientRequest, type NodeId, type Received } from "#sdk";
import type { Replica, Update } from "./replica.ts";

export const MASTER = "master";
export const SERVER = "server";

export const READ_AT_TAIL = "read-at-tail";
export const RESEND = "resend-sent";
export const LEASED = "lease";

/** A lease runs from the sending of a heartbeat. It ends before the master's `SILENCE` does, even if both clocks are 5 % off. */
export const LEASE = 2.5 * SECOND;
export const SILENCE = 3 * SECOND;

/** The servers from head to tail. Each change has the next `epoch`. */
export interface Chain {
  readonly epoch: number;
  readonly chain: readonly NodeId[];
}

export type ChainMessage = Readonly<
  | ClientRequest
  | (ClientReply & { chain: Chain["chain"] })
  | { type: "Updates"; epoch: number; updates: readonly Update[] }
  | { type: "Ack"; epoch: number; seq: number }
  /** `at`: the sender's monotonic clock. The master's answer repeats it, and so grants a lease. */
  | { type: "Heartbeat"; epoch: number; complete: boolean; at: number }
  | (Chain & { type: "Chain"; at: number | null })
  | { type: "GetChain" }
  | { type: "Fetch"; epoch: number }
  | { type: "Copy"; epoch: number; replica: Replica }
  | { type: "VersionQuery"; epoch: number; read: Read }
  | { type: "Version"; epoch: number; seq: number; read: Read }
  | { type: "Reads"; key: string; count: number }
  | { type: "Values"; key: string; value: unknown; count: number }
>;

export interface Read {
  readonly client: NodeId;
  readonly op: number;
  readonly key: string;
  /** For a batch from the web server, how many reads of the key it holds. */
  readonly count?: number;
}

/** A message of this type, as its receiver sees it. */
export type ReceivedMessage<T> = Received<Extract<ChainMessage, { type: T }>>;
