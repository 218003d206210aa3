/** What Zab's servers say to each other. The stage shows the names of Junqueira et al. 2011. */
import type { ClientReply, ClientRequest, Received } from "#sdk";
import type { History, Transaction, Zxid } from "./history.ts";

type OfEpoch<T extends string, More = unknown> = {
  readonly type: T;
  readonly epoch: number;
} & Readonly<More>;

export type ZabMessage =
  /** `seen`: the latest zxid that the client has been told. */
  | (ClientRequest & { readonly seen: Zxid })
  | (ClientReply & { readonly zxid?: Zxid })
  /** Stands for the paper's leader oracle: the sender offers to lead. */
  | { readonly type: "Nominate"; readonly stalled?: true }
  /** Asks to join a leader. `epoch`: the last one that the sender has promised. */
  | OfEpoch<"CEpoch">
  | OfEpoch<"NewEpoch">
  | OfEpoch<"AckEpoch", { currentEpoch: number; history: History }>
  /** Without a history only where synchronisation is switched off. */
  | OfEpoch<"NewLeader", { history: History | null }>
  | OfEpoch<"AckLeader", { zxid: Zxid }>
  | OfEpoch<"CommitLeader", { zxid: Zxid }>
  | OfEpoch<"Propose", { transaction: Transaction }>
  /** An ack and a commit cover all transactions up to `zxid`. */
  | OfEpoch<"Ack", { zxid: Zxid }>
  | OfEpoch<"Commit", { zxid: Zxid }>
  /** `zxid`: the last committed transaction; `last`: the last proposed one. */
  | OfEpoch<"Ping", { zxid: Zxid; last: Zxid }>;

export type ReceivedMessage<T extends ZabMessage["type"]> = Received<
  Extract<ZabMessage, { readonly type: T }>
>;
