/**
 * Dynamo's messages (DeCandia 2007 §4.5, §4.6, and §5). The first four are the W, A, R, and S of the WARS model
 * (Bailis 2012 §4): write request, acknowledgment, read request, and response.
 */
import type { ClientReply, ClientRequest, NodeId, Tag } from "#sdk";

/** A value and its tag. Tags order a key's writes by timestamp, and then by coordinator. */
export interface Version {
  readonly value: unknown;
  readonly tag: Tag;
}

/** Identifies a client's operation. */
export interface OperationId {
  readonly client: NodeId;
  readonly op: number;
}

/** Asks a replica to store a write. If `hint` is set, the receiver is a stand-in for that replica. */
export interface WriteRequest extends OperationId {
  readonly type: "WriteRequest";
  readonly key: string;
  readonly version: Version;
  readonly hint: NodeId | null;
}

/** Confirms that a write is on the sender's disk. */
export interface WriteAck extends OperationId {
  readonly type: "WriteAck";
  readonly key: string;
  readonly tag: Tag;
  readonly hint: NodeId | null;
}

/** Asks for a key's version. A stand-in also considers its hints. */
export interface ReadRequest extends OperationId {
  readonly type: "ReadRequest";
  readonly key: string;
  readonly standIn: boolean;
}

/** Reports the sender's version of a key. */
export interface ReadResponse extends OperationId {
  readonly type: "ReadResponse";
  readonly key: string;
  readonly version: Version | null;
  readonly standIn: boolean;
}

/** Updates a replica that a read found to be stale. */
export interface ReadRepair {
  readonly type: "ReadRepair";
  readonly key: string;
  readonly version: Version;
}

/** Delivers a hint to the replica that missed the write. */
export interface Handoff {
  readonly type: "Handoff";
  readonly key: string;
  readonly version: Version;
}

/** Confirms a handoff, so that the sender can delete the hint. */
export interface HandoffAck {
  readonly type: "HandoffAck";
  readonly key: string;
  readonly tag: Tag;
}

export type ReplicaMessage =
  | ClientRequest
  | WriteRequest
  | WriteAck
  | ReadRequest
  | ReadResponse
  | ReadRepair
  | Handoff
  | HandoffAck;
export type DynamoMessage = ReplicaMessage | ClientReply;

/** A message and its recipient. */
export interface Outgoing {
  readonly to: NodeId;
  readonly message: DynamoMessage;
}
