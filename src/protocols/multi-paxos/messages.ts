/** The messages of Multi-Paxos. */
import type { ClientReply, ClientRequest, Received } from "#sdk";
import type { Command, Excerpt } from "./log.ts";

export type MultiPaxosMessage =
  | ClientRequest
  | ClientReply
  /** Starts phase 1 for all slots after `applied`. */
  | { readonly type: "Prepare"; readonly ballot: number; readonly applied: number }
  | ({ readonly type: "Promise"; readonly ballot: number } & Excerpt)
  | {
      readonly type: "Accept";
      readonly ballot: number;
      readonly slot: number;
      readonly command: Command;
    }
  | { readonly type: "Accepted"; readonly ballot: number; readonly slot: number }
  /** Rejects a request. `ballot` is the higher ballot that the sender has promised. */
  | { readonly type: "Refused"; readonly ballot: number }
  | ({ readonly type: "Chosen" } & Excerpt)
  | { readonly type: "Heartbeat"; readonly ballot: number; readonly applied: number }
  /** Responds to a heartbeat with the last slot that the follower has applied. */
  | { readonly type: "Progress"; readonly ballot: number; readonly applied: number };

export type ReceivedMessage<T extends MultiPaxosMessage["type"]> = Received<
  Extract<MultiPaxosMessage, { readonly type: T }>
>;
