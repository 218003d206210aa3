/** What a replica remembers, and what follows from it. */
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

/** Off: a pre-prepare alone makes a request prepared. */
export const PREPARE_QUORUM = "prepare-quorum";
/** Off: a request is executed as soon as it is prepared. */
export const COMMIT_QUORUM = "commit-quorum";
/** Off: oral messages. Nobody can check what a message reports of others. */
export const SIGNED = "signed";
/** Off: a client believes the first reply. */
export const MATCHING_REPLIES = "matching-replies";

/** A checkpoint is taken after so many requests; the paper suggests 100. */
export const CHECKPOINT_PERIOD = 4;
/** The high water mark lies so far above the low one. */
export const WINDOW = 16;

export type BySeq<T> = Readonly<Record<number, T>>;

export interface Slot {
  readonly prePrepare: PrePrepare;
  readonly digest: string;
  readonly phase: "pre-prepared" | "prepared" | "committed";
}

/** What survives a crash. So a replica that restarts has only been slow, and does not count as faulty. */
export interface Durable {
  readonly view: number;
  /** What began the last view that it has entered; null for view 0. */
  readonly newView: NewView | null;
  /** The pre-prepares of that view. */
  readonly log: BySeq<Slot>;
  /** The latest certificate for each sequence number, of whatever view. */
  readonly prepared: BySeq<Certificate>;
  readonly stable: Stable;
  /** Its own checkpoints that are not stable yet. */
  readonly checkpoints: BySeq<Service>;
  /** The last sequence number that it has executed, and the digests of those above the stable checkpoint. */
  readonly executed: number;
  readonly done: BySeq<string>;
  readonly service: Service;
}

/** The latest message of each replica. */
type Heard<M> = Readonly<Record<NodeId, M>>;

export interface Replica extends Durable, Settings {
  readonly id: NodeId;
  readonly replicas: readonly NodeId[];
  /** Requests that wait to be executed, the oldest first; one for each client. */
  readonly pending: readonly Request[];
  /** The clients whose requests a stalling primary holds back. */
  readonly held: readonly NodeId[];
  readonly votes: Readonly<Record<Vote["type"], BySeq<Heard<Vote>>>>;
  readonly checkpointVotes: BySeq<Heard<Checkpoint>>;
  readonly changes: Heard<ViewChange>;
  /** How many view changes it has begun since it last executed a request. */
  readonly attempts: number;
  /** What each timer runs for; null: it does not run. */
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

/** f: how many may be faulty. */
export const faultsOf = ({ replicas }: Group): number => Math.floor((replicas.length - 1) / 3);
/** The smallest size at which any two quorums share f + 1 replicas: ⌈(n + f + 1) / 2⌉. It's 2f + 1 when n = 3f + 1. */
export const quorumOf = (group: Group): number =>
  Math.ceil((group.replicas.length + faultsOf(group) + 1) / 2);
export const primaryOf = ({ replicas }: Group, view: number): NodeId =>
  replicas[view % replicas.length]!;

/** It has left its view, and not yet entered the next. */
export const isChanging = ({ view, newView }: Durable): boolean => view !== (newView?.view ?? 0);
export const isPrimary = (replica: Replica): boolean =>
  !isChanging(replica) && primaryOf(replica, replica.view) === replica.id;

/** Whether a sequence number lies between the water marks. */
export const isInWindow = ({ stable }: Pick<Durable, "stable">, seq: number): boolean =>
  seq > stable.seq && seq <= stable.seq + WINDOW;

/** Whether a signature is taken for this signer’s. Without the rule, any is. */
export function acceptsSignature(
  replica: Replica,
  signer: NodeId,
  text: string,
  signature: Signature | undefined,
): boolean {
  return signature !== undefined && (!ruleOn(replica, SIGNED) || signature === sign(signer, text));
}

/** The replicas whose signatures under a text it believes. */
export const signersOf = (replica: Replica, text: string, signatures: Signatures): NodeId[] =>
  replica.replicas.filter((id) => acceptsSignature(replica, id, text, signatures[id]));

export const above = <T>(all: BySeq<T>, seq: number): BySeq<T> =>
  Object.fromEntries(Object.entries(all).filter(([key]) => Number(key) > seq));
