/** Zab's messages, which have their names from Junqueira et al. 2011. */
import type { ClientReply, ClientRequest, Received } from "#sdk";
import type { History, Transaction, Zxid } from "./history.ts";

type OfEpoch<T extends string, More = unknown> = {
  readonly type: T;
  readonly epoch: number;
} & Readonly<More>;

export type ZabMessage =
  /** `seen` is the latest zxid that the client has received. */
  | (ClientRequest & { readonly seen: Zxid })
  | (ClientReply & { readonly zxid?: Zxid })
  /** Replaces the paper's leader oracle: the sender offers to lead. */
  | { readonly type: "Nominate"; readonly stalled?: true }
  /** Asks to join a leader. `epoch` is the last one that the sender promised, and `gap` says that it refused a proposal. */
  | OfEpoch<"CEpoch", { gap?: true }>
  | OfEpoch<"NewEpoch">
  | OfEpoch<"AckEpoch", { currentEpoch: number; history: History }>
  /** `history` is null only if the synchronization rule is off. */
  | OfEpoch<"NewLeader", { history: History | null }>
  | OfEpoch<"AckLeader", { zxid: Zxid }>
  | OfEpoch<"CommitLeader", { zxid: Zxid }>
  | OfEpoch<"Propose", { transaction: Transaction }>
  /** An ack and a commit cover all transactions up to `zxid`. */
  | OfEpoch<"Ack", { zxid: Zxid }>
  | OfEpoch<"Commit", { zxid: Zxid }>
  /** `zxid` is the last committed transaction, and `last` is the last proposed one. */
  | OfEpoch<"Ping", { zxid: Zxid; last: Zxid }>;

export type ReceivedMessage<T extends ZabMessage["type"]> = Received<
  Extract<ZabMessage, { readonly type: T }>
>;
