/** The five stores: their names, their rules, and what every replica of any of them keeps and answers. */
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

/** The knob that chooses the store, and its values from the strongest on. */
export const STORE = "store";
export const STORES = ["strong", "sequential", "causal", "eventual", "weak"] as const;
export type Store = (typeof STORES)[number];

/** Off: what the sequencer has numbered takes effect as it comes. Strong and sequential. */
export const TOTAL_ORDER = "total-order";
/** Off: a read is answered from the copy at hand, as in the sequential store. Strong. */
export const ORDERED_READS = "ordered-reads";
/** Off: a write takes effect as it comes, whether its causes are here or not. Causal. */
export const CAUSAL_DELIVERY = "causal-delivery";
/** Off: a write that was lost on its way is never made up for. Eventual. */
export const ANTI_ENTROPY = "anti-entropy";

/** A replica's parameters. Times are local µs. */
export interface ReplicaConfig {
  readonly store: Store;
  /** Who gives numbers. */
  readonly sequencer: NodeId;
  /** How long it waits for acknowledgements before it sends again. */
  readonly resend: Micros;
  /** A client that has not asked again for so long has given up. */
  readonly timeout: Micros;
  /** Pause between two rounds of anti-entropy. */
  readonly roundLow: Micros;
  readonly roundHigh: Micros;
}

/** A client's last request that has been answered here, and the answer. */
interface Answered {
  readonly op: number;
  readonly reply: ClientReply;
}

/** What a crash leaves in place, in every store. */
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

/** What a replica knows of itself as it wakes up. */
export function selfOf({ id, peers, settings, config }: Boot): Omit<StoreContext, keyof StoreDisk> {
  return { id, peers, config: config as ReplicaConfig, rules: settings.rules };
}

/** The answer to an operation: a read's is the copy at hand. */
function answer(copies: Copies, op: number, { f, key = "" }: Operation): ClientReply {
  const reply = { type: "ClientReply", op, ok: true, leader: null } as const;
  return f === "read"
    ? { ...reply, value: copies[key]?.value ?? null, reads: key }
    : { ...reply, value: null };
}

/** What a client asks, under its name. */
type IncomingRequest = Pick<Received<ClientRequest>, "from" | "op" | "operation">;

/**
 * Answers a client, and remembers that it has: a request that comes again gets the same answer again.
 * @param about what else the answer says
 */
export function answering(
  { answered, copies }: StoreDisk,
  { from, op, operation }: IncomingRequest,
  about?: ClientReply["about"],
): Pick<StoreDisk, "answered"> {
  const reply = { ...answer(copies, op, operation), ...(about && { about }) };
  return { answered: { ...answered, [from]: { op, reply } } };
}

/** The answer that a client has been given last. */
export function replyTo({ answered }: StoreDisk, { from }: Pick<IncomingRequest, "from">) {
  return { to: from, message: answered[from]!.reply };
}

/** How a request stands to what its client has been answered. */
export const requestGuards = {
  "older than answered": ({ answered }: StoreDisk, { from, op }: IncomingRequest) =>
    op < (answered[from]?.op ?? 0),
  "answered before": ({ answered }: StoreDisk, { from, op }: IncomingRequest) =>
    op === answered[from]?.op,
};

export const isRead = (_: StoreDisk, { operation }: ClientRequest) => operation.f === "read";
