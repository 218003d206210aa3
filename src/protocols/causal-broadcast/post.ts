/** A message of the chat, its stamp, and when it may be delivered (Birman, Schiper and Stephenson 1991). */
import { covers, type NodeId, type VersionVector } from "#sdk";

/** A message by its sender and its place among the sender's messages, from 1. */
export interface PostId {
  readonly sender: NodeId;
  readonly number: number;
}

export interface Post extends PostId {
  readonly type: "Post";
  /** The stamp: how many messages of each member the sender had delivered, this one included. */
  readonly vector: VersionVector;
  readonly text: string;
  /** Of a question that only one member is to answer: that member. */
  readonly asks?: NodeId;
  /** Of an answer: its question. Only readers look at it, delivery does not. */
  readonly answers?: PostId;
}

export const isSame = (a: PostId, b: PostId | undefined): boolean =>
  a.sender === b?.sender && a.number === b.number;

export const idOf = ({ sender, number }: PostId): PostId => ({ sender, number });

/** Whether a member with this vector has delivered the message. */
export const counts = (vector: VersionVector, { sender, number }: PostId): boolean =>
  number <= (vector[sender] ?? 0);

/** It is the next one from its sender, and all else that the sender had delivered is delivered here. */
export function isDeliverable(own: VersionVector, { sender, number, vector }: Post): boolean {
  return number === own[sender]! + 1 && covers({ ...own, [sender]: number }, vector);
}

/** Of each member the first message that must be delivered before this one, and is not. */
export function missingFor(own: VersionVector, { sender, number, vector }: Post): PostId[] {
  return Object.entries({ ...vector, [sender]: number - 1 })
    .filter(([member, count]) => own[member]! < count)
    .map(([member]) => ({ sender: member, number: own[member]! + 1 }));
}

/** `(1,1,0)`: the entries in the order of the members. */
export const formatStamp = (vector: VersionVector): string =>
  `(${Object.values(vector).join(",")})`;
