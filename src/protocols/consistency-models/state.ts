/** The five stores' names and rules, and the state and reply logic that all replicas share. */
import type {
  Boot,
  ClientReply,
  ClientRequest,
  Micros,
  NodeId,
  Operation,
  Received,
  Settings,
} from "#sdk";
import type { Copies } from "./messages.ts";

/** The parameter that selects the store. Its values are listed from strongest to weakest. */
export const STORE = "store";
export const STORES = ["strong", "sequential", "causal", "eventual", "weak"] as const;
export type Store = (typeof STORES)[number];

/** Without this rule, the strong and sequential stores apply entries in arrival order. */
export const TOTAL_ORDER = "total-order";
/** Without this rule, the strong store reads the local copy, as the sequential store does. */
export const ORDERED_READS = "ordered-reads";
/** Without this rule, the causal store applies writes in arrival order. */
export const CAUSAL_DELIVERY = "causal-delivery";
/** Without this rule, the eventual store never repairs a lost write. */
export const ANTI_ENTROPY = "anti-entropy";

/** A replica's configuration. Times are simulated µs on its clock. */
export interface ReplicaConfig {
  readonly store: Store;
  /** The replica that orders operations. */
  readonly sequencer: NodeId;
  /** How long the replica waits for acknowledgments before it resends. */
  readonly resend: Micros;
  /** How long a client can be silent before the replica assumes that it gave up. */
  readonly timeout: Micros;
  /** The range of the pause between two rounds of anti-entropy. */
  readonly roundLow: Micros;
  readonly roundHigh: Micros;
}

/** The last request from a client that this replica answered, with the reply. */
interface Answered {
  readonly op: number;
  readonly reply: ClientReply;
}

/** The state that survives a crash in every store. */
export interface StoreDisk {
  readonly copies: Copies;
  readonly answered: Readonly<Record<NodeId, Answered>>;
}

export interface StoreContext extends StoreDisk {
  readonly id: NodeId;
  readonly peers: readonly NodeId[];
  readonly config: ReplicaConfig;
  readonly rules: Settings["rules"];
}

export const EMPTY: StoreDisk = { copies: {}, answered: {} };

/** Returns the context that a replica of any store starts with. */
export function initialStoreContext({ id, peers, settings, config }: Boot): StoreContext {
  return { ...EMPTY, id, peers, config: config as ReplicaConfig, rules: settings.rules };
}

/** Builds the reply to an operation. A read returns the local copy. */
function answer(copies: Copies, op: number, { f, key = "" }: Operation): ClientReply {
  const reply = { type: "ClientReply", op, ok: true, leader: null } as const;
  return f === "read"
    ? { ...reply, value: copies[key]?.value ?? null, reads: key }
    : { ...reply, value: null };
}

/** A client's request, with its sender. */
type IncomingRequest = Pick<Received<ClientRequest>, "from" | "op" | "operation">;

/**
 * Builds the reply to a request and records it, so that a duplicate request gets the same reply. `about` adds details
 * to it.
 */
export function recordReply(
  { answered, copies }: StoreDisk,
  { from, op, operation }: IncomingRequest,
  about?: ClientReply["about"],
): Pick<StoreDisk, "answered"> {
  const reply = { ...answer(copies, op, operation), ...(about && { about }) };
  return { answered: { ...answered, [from]: { op, reply } } };
}

/** Returns the latest reply that was recorded for a client. */
export function lastReply({ answered }: StoreDisk, client: NodeId): ClientReply {
  return answered[client]!.reply;
}

/** Guards that compare a request with the last one that the replica answered for that client. */
export const requestGuards = {
  "outdated request": ({ answered }: StoreDisk, { from, op }: IncomingRequest) =>
    op < (answered[from]?.op ?? 0),
  "duplicate request": ({ answered }: StoreDisk, { from, op }: IncomingRequest) =>
    op === answered[from]?.op,
};

export const isRead = (_: StoreDisk, { operation }: ClientRequest) => operation.f === "read";
