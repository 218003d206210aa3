/** A replica's state and the pure functions that read it. */
import { ruleOn, type Boot, type NodeId, type ProtocolNode, type Settings } from "#sdk";
import type { logEvents } from "./text.ts";
import {
  sign,
  type Certificate,
  type Checkpoint,
  type NewView,
  type PbftMessage,
  type PrePrepare,
  type Request,
  type Service,
  type Signature,
  type Signatures,
  type Stable,
  type ViewChange,
  type Vote,
} from "./messages.ts";

export const REPLICA = "replica";

/** With this rule off, a pre-prepare alone makes a request prepared. */
export const PREPARE_QUORUM = "prepare-quorum";
/** With this rule off, a request is executed as soon as it's prepared. */
export const COMMIT_QUORUM = "commit-quorum";
/** With this rule off, messages are oral, so no one can verify what a message says about other nodes. */
export const SIGNED = "signed";
/** With this rule off, a client accepts the first reply. */
export const MATCHING_REPLIES = "matching-replies";

/** The number of requests between checkpoints. The paper suggests 100. */
export const CHECKPOINT_PERIOD = 4;
/** The distance between the low and high water marks. */
export const WINDOW = 16;

export type BySeq<T> = Readonly<Record<number, T>>;

export interface Slot {
  readonly prePrepare: PrePrepare;
  readonly digest: string;
  readonly phase: "pre-prepared" | "prepared" | "committed";
  /** The senders of the commits that completed the last phase. Later views and restarts erase the votes themselves. */
  readonly committedBy?: readonly NodeId[];
}

/** The fields that survive a crash. They make a restarted replica equivalent to a slow one, so it isn't faulty. */
export interface Durable {
  readonly view: number;
  /** The message that started the last view that the replica entered, or null for view 0. */
  readonly newView: NewView | null;
  /** The pre-prepares of that view. */
  readonly log: BySeq<Slot>;
  /** The latest certificate for each sequence number, from any view. */
  readonly prepared: BySeq<Certificate>;
  readonly stable: Stable;
  /** The replica's own checkpoints that aren't stable yet. */
  readonly checkpoints: BySeq<Service>;
  /** The last executed sequence number. `done` has the digests executed since the stable checkpoint. */
  readonly executed: number;
  readonly done: BySeq<string>;
  readonly service: Service;
}

/** The latest message of each replica. */
type Heard<M> = Readonly<Record<NodeId, M>>;

export interface Replica extends Durable, Settings {
  readonly id: NodeId;
  readonly replicas: readonly NodeId[];
  /** The requests awaiting execution, oldest first, with at most one per client. */
  readonly pending: readonly Request[];
  /** The clients whose requests a stalling primary holds back. */
  readonly held: readonly NodeId[];
  readonly votes: Readonly<Record<Vote["type"], BySeq<Heard<Vote>>>>;
  readonly checkpointVotes: BySeq<Heard<Checkpoint>>;
  readonly changes: Heard<ViewChange>;
  /** The number of view changes started since the replica last executed a request. */
  readonly attempts: number;
  /** What each timer is waiting for, or null if it isn't running. */
  readonly timing: Readonly<Record<"viewTimeout" | "status", string | null>>;
}

export type ReplicaNode = ProtocolNode<PbftMessage | Vote, typeof logEvents, Replica>;

/** Sends a message to all other replicas. */
export function multicast(node: ReplicaNode, message: PbftMessage | Vote): void {
  const { id, replicas } = node.context;
  for (const to of replicas) if (to !== id) node.send(to, message);
}

const EMPTY: Service = { value: null, replies: {} };

export const NEW_DISK: Durable = {
  view: 0,
  newView: null,
  log: {},
  prepared: {},
  stable: { seq: 0, service: EMPTY, signatures: {} },
  checkpoints: {},
  executed: 0,
  done: {},
  service: EMPTY,
};

export function startReplica({ id, members, settings }: Boot): Replica {
  return {
    ...settings,
    ...NEW_DISK,
    id,
    replicas: members[REPLICA]!,
    pending: [],
    held: [],
    votes: { Prepare: {}, Commit: {} },
    checkpointVotes: {},
    changes: {},
    attempts: 0,
    timing: { viewTimeout: null, status: null },
  };
}

export type Group = Pick<Replica, "replicas">;

/** Returns f, the number of faulty replicas that the group tolerates. */
export const faultsOf = ({ replicas }: Group): number => Math.floor((replicas.length - 1) / 3);
/** The smallest size at which any two quorums share f + 1 replicas: ⌈(n + f + 1) / 2⌉. It's 2f + 1 when n = 3f + 1. */
export const quorumOf = (group: Group): number =>
  Math.ceil((group.replicas.length + faultsOf(group) + 1) / 2);
export const primaryOf = ({ replicas }: Group, view: number): NodeId =>
  replicas[view % replicas.length]!;

/** Returns whether the replica has left its view but not yet entered the next one. */
export const isChanging = ({ view, newView }: Durable): boolean => view !== (newView?.view ?? 0);
export const isPrimary = (replica: Replica): boolean =>
  !isChanging(replica) && primaryOf(replica, replica.view) === replica.id;

/** Whether a sequence number lies between the water marks. */
export const isInWindow = ({ stable }: Pick<Durable, "stable">, seq: number): boolean =>
  seq > stable.seq && seq <= stable.seq + WINDOW;

/** Returns whether a signature is valid for this signer and text. With the rule off, any signature is. */
export function acceptsSignature(
  replica: Replica,
  signer: NodeId,
  text: string,
  signature: Signature | undefined,
): boolean {
  return signature !== undefined && (!ruleOn(replica, SIGNED) || signature === sign(signer, text));
}

/** Returns the replicas whose signatures on a text are accepted. */
export const signersOf = (replica: Replica, text: string, signatures: Signatures): NodeId[] =>
  replica.replicas.filter((id) => acceptsSignature(replica, id, text, signatures[id]));

export const above = <T>(all: BySeq<T>, seq: number): BySeq<T> =>
  Object.fromEntries(Object.entries(all).filter(([key]) => Number(key) > seq));
