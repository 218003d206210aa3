/** The messages between clients, storage nodes, and the membership service. */
import type { NodeId } from "#sdk";
import type { Layout } from "./placement.ts";

/** The membership as one participant knows it (Karger et al. 1997). A newer view has a higher epoch. */
export interface View extends Layout {
  readonly epoch: number;
}

/** A view and its predecessor, which a node needs in order to move keys. The first view has none. */
export interface Change {
  readonly before: View | null;
  readonly now: View;
}

/** A key and its value. */
export interface Stored {
  readonly key: string;
  readonly value: string;
  /** Starts at 1, and increases with each write. */
  readonly version: number;
  /** The number of each client's last applied write, so that late duplicates can be ignored. */
  readonly seen: Readonly<Record<NodeId, number>>;
  /** The node that first stored the key. */
  readonly first: NodeId;
}

/** A message about the client operation with the number `op`. */
interface OfOperation<Type extends string> {
  readonly type: Type;
  readonly op: number;
}

/** A message about the view with this epoch. */
interface OfView<Type extends string> {
  readonly type: Type;
  readonly epoch: number;
}

/** A message that carries the newest view that its sender knows. */
interface ViewMessage<Type extends string> {
  readonly type: Type;
  readonly change: Change;
}

// Reads and writes

export interface Get extends OfOperation<"Get"> {
  readonly key: string;
  /** The epoch of the view that the client used to pick the node. */
  readonly epoch: number;
}

export interface Put extends OfOperation<"Put"> {
  readonly key: string;
  readonly value: string;
  readonly epoch: number;
}

export interface Hit extends OfOperation<"Hit"> {
  readonly value: string;
  readonly version: number;
}

export interface Done extends OfOperation<"Done"> {
  readonly version: number;
}

/** “I have no such key.” */
export type Miss = OfOperation<"Miss">;
/** “I haven't received that key yet. Try again.” */
export type Moving = OfOperation<"Moving">;
/** “Your view is stale. Here's mine.” */
export type Moved = OfOperation<"Moved"> & ViewMessage<"Moved">;

// Membership

/** A user's request to add a node. */
export interface Join extends OfOperation<"Join"> {
  readonly node: NodeId;
}

export interface Leave extends OfOperation<"Leave"> {
  readonly node: NodeId;
}

/** Checks that a node is reachable before it leaves, because it has the only copy of its keys. */
export type CanYouLeave = OfView<"CanYouLeave">;
export type CanLeave = OfView<"CanLeave">;

/** “Every node has switched to the view that you requested.” */
export type Agreed = OfOperation<"Agreed"> & OfView<"Agreed">;
/** “The previous change is still in progress. Try again.” */
export type Busy = OfOperation<"Busy">;

export interface Refused extends OfOperation<"Refused"> {
  readonly reason: string;
}

export type NewView = ViewMessage<"NewView">;
/** “I have sent and received all of my keys.” */
export type Settled = OfView<"Settled">;

// Transfers

export interface Transfer extends ViewMessage<"Transfer"> {
  readonly keys: readonly Stored[];
}

/** “The keys are on my disk.” */
export type Received = OfView<"Received">;
/** “You owe me keys.” */
export type Fetch = ViewMessage<"Fetch">;

export type Answer = Hit | Miss | Done | Moving | Moved | Agreed | Busy | Refused;

export type HashingMessage =
  | Get
  | Put
  | Answer
  | Join
  | Leave
  | CanYouLeave
  | CanLeave
  | NewView
  | Settled
  | Transfer
  | Received
  | Fetch;
