/**
 * PBFT's messages and signatures (Castro & Liskov 1999, §4). A receiver knows who sent a message, but it needs
 * signatures to trust what the message says about other nodes.
 */
import { fingerprint, formatValue, type NodeId, type Operation } from "#sdk";

/**
 * A stand-in for a digital signature, valid for one signer and one text. Even Byzantine nodes sign only as
 * themselves.
 */
export type Signature = number;
export type Signatures = Readonly<Record<NodeId, Signature>>;

export const sign = (signer: NodeId, text: string): Signature => fingerprint(`${signer} ${text}`);

export interface Request {
  readonly type: "Request";
  readonly client: NodeId;
  /** The paper's timestamp, which increases with each of the client's requests. */
  readonly op: number;
  readonly operation: Operation;
  readonly signature: Signature;
}

/** Names a request: `c1#3 Oslo`, `c2#1 read`. Null is the paper’s null request, which does nothing. */
export function digestOf(request: Omit<Request, "signature"> | null): string {
  if (request === null) return "no-op";
  const { client, op, operation } = request;
  return `${client}#${op} ${operation.f === "read" ? "read" : formatValue(operation.value)}`;
}

/** Returns a request's short name for display, such as `Oslo`. */
export const nameOf = (digest: string): string => digest.slice(digest.indexOf(" ") + 1);

export const clientOf = (digest: string): NodeId => digest.slice(0, digest.indexOf("#"));

export function signRequest(signer: NodeId, request: Omit<Request, "signature">): Request {
  return { ...request, signature: sign(signer, digestOf(request)) };
}

/** “In this view, this request has this sequence number.” */
export interface Assignment {
  readonly view: number;
  readonly seq: number;
  readonly request: Request | null;
}

/** What the primary signs in a pre-prepare, and a backup in a prepare. */
export const assignmentText = (view: number, seq: number, digest: string): string =>
  `${view} ${seq} ${digest}`;

export interface PrePrepare extends Assignment {
  readonly type: "PrePrepare";
  readonly signature: Signature;
}

export function prePrepareOf(signer: NodeId, { view, seq, request }: Assignment): PrePrepare {
  const signature = sign(signer, assignmentText(view, seq, digestOf(request)));
  return { type: "PrePrepare", view, seq, request, signature };
}

export interface Vote<T extends "Prepare" | "Commit" = "Prepare" | "Commit"> {
  readonly type: T;
  readonly view: number;
  readonly seq: number;
  readonly digest: string;
  readonly signature: Signature;
}

export function voteOf(signer: NodeId, { type, view, seq, digest }: Omit<Vote, "signature">): Vote {
  return { type, view, seq, digest, signature: sign(signer, assignmentText(view, seq, digest)) };
}

export interface Reply {
  readonly type: "Reply";
  readonly op: number;
  /** The value that was read, or `ok` for a write. */
  readonly result: unknown;
}

/** The replicated service: a register, and the last reply to each client. */
export interface Service {
  readonly value: unknown;
  readonly replies: Readonly<Record<NodeId, Reply>>;
}

export const stateDigest = (service: Service): number => fingerprint(JSON.stringify(service));
export const checkpointText = (seq: number, digest: number): string => `${seq} ${digest}`;

export interface Checkpoint {
  readonly type: "Checkpoint";
  readonly seq: number;
  readonly digest: number;
  readonly signature: Signature;
}

/** A checkpoint with its proof. It includes the whole state, which is small. */
export interface Stable {
  readonly seq: number;
  readonly service: Service;
  readonly signatures: Signatures;
}

/** Proves that a request was prepared: the signatures of the pre-prepare and of 2f prepares. */
export interface Certificate extends Assignment {
  readonly signatures: Signatures;
}

export interface ViewChange {
  readonly type: "ViewChange";
  readonly view: number;
  readonly replica: NodeId;
  readonly stable: Stable;
  readonly prepared: readonly Certificate[];
  readonly signature: Signature;
}

export function viewChangeText(change: Omit<ViewChange, "signature">): string {
  const prepared = change.prepared.map(({ view, seq, request }) =>
    assignmentText(view, seq, digestOf(request)),
  );
  return `view-change ${change.view} ${change.stable.seq} ${prepared.join()}`;
}

export function signViewChange(signer: NodeId, change: Omit<ViewChange, "signature">): ViewChange {
  return { ...change, signature: sign(signer, viewChangeText(change)) };
}

export interface NewView {
  readonly type: "NewView";
  readonly view: number;
  /** The paper’s V and O. */
  readonly changes: readonly ViewChange[];
  readonly prePrepares: readonly PrePrepare[];
  readonly signature: Signature;
}

export const newViewText = ({ view, changes }: Pick<NewView, "view" | "changes">): string =>
  `new-view ${view} ${changes.map(({ signature }) => signature).join()}`;

/** Reports a replica's progress so that the others can resend what it lacks. The paper omits retransmission. */
export interface Status {
  readonly type: "Status";
  readonly view: number;
  readonly changing: boolean;
  /** The sequence number of the stable checkpoint. `committed` lists the later numbers committed in this view. */
  readonly stable: number;
  readonly committed: readonly number[];
}

/** State transfer, to a replica that is behind. */
export interface State {
  readonly type: "State";
  readonly stable: Stable;
}

export type PbftMessage =
  | Request
  | PrePrepare
  | Vote<"Prepare">
  | Vote<"Commit">
  | Reply
  | Checkpoint
  | ViewChange
  | NewView
  | Status
  | State;
