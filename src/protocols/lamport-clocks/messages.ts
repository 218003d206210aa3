/** The messages between processes. Each carries its send event's timestamp (Lamport 1978, IR2). */
import type { NodeId } from "#sdk";

/** An update that every process must apply at the same position. */
export interface Update {
  /** The timestamp of the event that created the update. */
  readonly ts: number;
  /** The process that created the update. The lower ID wins a tie between timestamps. */
  readonly origin: NodeId;
  /** The update's position among its origin's updates, starting at 1. */
  readonly number: number;
}

/** Returns a key that identifies an update even if its timestamp is reused. */
export const keyOf = ({ origin, number }: Update): string => `${origin} ${number}`;

/** The fields that describe the sender of a message. */
interface Stamped {
  /** The send event's timestamp, which all copies of a multicast share. */
  readonly clock: number;
  /** How many updates the sender has from each process, including itself. */
  readonly got: Readonly<Record<NodeId, number>>;
}

/** Carries an update, whether it is new or resent. */
export interface Multicast extends Stamped {
  readonly type: "Multicast";
  readonly update: Update;
}

/** Acknowledges an update. All of the sender's future updates will be ordered after it. */
export interface Acknowledge extends Stamped {
  readonly type: "Acknowledge";
  readonly update: Update;
}

export type ProcessMessage = Multicast | Acknowledge;

/** A plain message for exercises. It goes to one process, carries only a timestamp, and gets no reply. */
export interface Letter {
  readonly type: "Letter";
  readonly clock: number;
}
