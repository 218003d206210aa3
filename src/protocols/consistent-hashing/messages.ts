/** What clients, nodes and the membership service say to each other. */
import type { NodeId } from "#sdk";
import type { Layout } from "./placement.ts";

/** The members, as far as somebody knows (Karger et al. 1997: a view). Each has a higher epoch than the one before. */
export interface View extends Layout {
  readonly epoch: number;
}

/** A view and the one before it: a node that has to move keys must know both. Without one before, it is the first. */
export interface Change {
  readonly before: View | null;
  readonly now: View;
}

/** A key and what is stored under it. */
export interface Stored {
  readonly key: string;
  readonly value: string;
  /** 1 for what it began with; each write that takes effect makes it one more. */
  readonly version: number;
  /** The last write of each client that has taken effect: an old one that comes late has none. */
  readonly seen: Readonly<Record<NodeId, number>>;
  /** Where it began. */
  readonly first: NodeId;
}

/** About a client's operation, by its number. */
interface OfOperation<Type extends string> {
  readonly type: Type;
  readonly op: number;
}

/** About the view of that number. */
interface OfView<Type extends string> {
  readonly type: Type;
  readonly epoch: number;
}

/** Tells its receiver the newest view that the sender knows. */
interface ViewMessage<Type extends string> {
  readonly type: Type;
  readonly change: Change;
}

// ── Clients and nodes ─────────────────────────────────────────────────────────────────────────────────────────

export interface Get extends OfOperation<"Get"> {
  readonly key: string;
  /** Of the view by which the client chose whom to ask. */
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
/** “It is on its way to me; ask again.” */
export type Moving = OfOperation<"Moving">;
/** “You go by an old view; here is mine.” */
export type Moved = OfOperation<"Moved"> & ViewMessage<"Moved">;

// ── Who belongs ───────────────────────────────────────────────────────────────────────────────────────────────

/** A hand wants a node to belong. */
export interface Join extends OfOperation<"Join"> {
  readonly node: NodeId;
}

export interface Leave extends OfOperation<"Leave"> {
  readonly node: NodeId;
}

/** A node that is to leave is asked first: its keys are on its disk only. */
export type CanYouLeave = OfView<"CanYouLeave">;
export type CanLeave = OfView<"CanLeave">;

/** “Everybody goes by the view that you have asked for.” */
export type Agreed = OfOperation<"Agreed"> & OfView<"Agreed">;
/** “The last change is not over; ask again.” */
export type Busy = OfOperation<"Busy">;

export interface Refused extends OfOperation<"Refused"> {
  readonly reason: string;
}

export type NewView = ViewMessage<"NewView">;
/** “All that I have to give is given, all that I am to get is here.” */
export type Settled = OfView<"Settled">;

// ── Keys on their way ─────────────────────────────────────────────────────────────────────────────────────────

export interface Transfer extends ViewMessage<"Transfer"> {
  readonly keys: readonly Stored[];
}

/** “They are on my disk.” */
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
