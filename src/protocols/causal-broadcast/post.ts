/** A chat message, its vector timestamp, and the delivery rule (Birman, Schiper, and Stephenson 1991). */
import { covers, type NodeId, type VersionVector } from "#sdk";

/** Identifies a message by its sender and its position among that sender's messages, starting at 1. */
export interface PostId {
  readonly sender: NodeId;
  readonly number: number;
}

export interface Post extends PostId {
  readonly type: "Post";
  /** The timestamp: how many of each member's messages the sender had delivered, including this one. */
  readonly vector: VersionVector;
  readonly text: string;
  /** The only member who should answer this question, if there is one. */
  readonly asks?: NodeId;
  /** The question that this message answers. The delivery rule doesn't use it. */
  readonly answers?: PostId;
}

export const isSame = (a: PostId, b: PostId | undefined): boolean =>
  a.sender === b?.sender && a.number === b.number;

export const idOf = ({ sender, number }: PostId): PostId => ({ sender, number });

/** Returns whether a member with this vector has delivered the message. */
export const counts = (vector: VersionVector, { sender, number }: PostId): boolean =>
  number <= (vector[sender] ?? 0);

/** Returns whether a message is next from its sender and all of its other causes have been delivered. */
export function isDeliverable(own: VersionVector, { sender, number, vector }: Post): boolean {
  return number === own[sender]! + 1 && covers({ ...own, [sender]: number }, vector);
}

/** Returns each member's first undelivered message that must precede this one. */
export function missingFor(own: VersionVector, { sender, number, vector }: Post): PostId[] {
  return Object.entries({ ...vector, [sender]: number - 1 })
    .filter(([member, count]) => own[member]! < count)
    .map(([member]) => ({ sender: member, number: own[member]! + 1 }));
}

/** Formats a vector as `(1,1,0)`, with its entries in the order of the members. */
export const formatStamp = (vector: VersionVector): string =>
  `(${Object.values(vector).join(",")})`;
