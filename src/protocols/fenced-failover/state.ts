/** A server's context and the pure functions that update it. */
import {
  between,
  majority,
  parseDuration,
  type Boot,
  type ClientRequest,
  type Micros,
  type NodeId,
  type RandomValue,
  type Settings,
} from "#sdk";
import type { Blocks, DiskRequest, Entry, Epoch, Heartbeat, VoteRequest } from "./messages.ts";

/** With this rule off, a server that hears no primary takes over without a vote. */
export const MAJORITY = "majority";

/** A server's parameters. Times are local µs. */
export interface ServerConfig {
  /** The initial primary. */
  readonly first: NodeId;
  readonly heartbeat: Micros;
  /** How long a candidate waits for votes, or for the disk to confirm its claim. */
  readonly voteTimeout: Micros;
  /** How often a primary resends its pending requests. */
  readonly resend: Micros;
  /** How long a primary waits for the disk before it resigns. */
  readonly timeout: Micros;
}

/** A client's request that the disk has not answered. */
export interface Pending {
  readonly client: NodeId;
  readonly op: number;
  readonly request: DiskRequest;
}

export interface ServerContext extends Settings {
  readonly id: NodeId;
  readonly peers: readonly NodeId[];
  readonly disk: NodeId;
  readonly config: ServerConfig;
  /** The epoch of the latest primary that this server knows about, which may be itself. */
  readonly epoch: Epoch;
  /** The latest epoch in which this server voted, possibly for itself. */
  readonly voted: Epoch;
  /** The primary of `epoch`, if it's known. */
  readonly leader: NodeId | null;
  /** When the last heartbeat arrived, on the monotonic clock. */
  readonly heard: Micros | null;
  /** The epoch that this server is running for or claiming. */
  readonly candidacy: Epoch;
  readonly votes: readonly NodeId[];
  /** The candidates that it has voted for since it last heard a primary. */
  readonly backed: readonly NodeId[];
  /** True if a peer refused its vote because it still hears a primary. */
  readonly objection: boolean;
  /** A primary's view of the disk: the blocks that it read when it claimed the disk, plus its own writes. */
  readonly blocks: Blocks;
  readonly pending: readonly Pending[];
  /** True for the initial primary at its first boot. */
  readonly begins: boolean;
}

/** An update to the context. */
type Change = Partial<ServerContext>;

export function startServer(boot: Boot): ServerContext {
  const config = boot.config as ServerConfig;
  const { epoch, voted } = boot.disk as Partial<ServerContext>;
  return {
    id: boot.id,
    peers: boot.peers,
    disk: boot.members["disk"]?.[0] ?? "",
    config,
    rules: boot.settings.rules,
    parameters: boot.settings.parameters,
    epoch: epoch ?? 1,
    // Every server starts out having voted for the initial primary.
    voted: voted ?? 1,
    leader: epoch === undefined ? config.first : null,
    heard: null,
    candidacy: 1,
    votes: [],
    backed: [],
    objection: false,
    blocks: [],
    pending: [],
    begins: epoch === undefined && config.first === boot.id,
  };
}

// ── Timeouts ──────────────────────────────────────────────────────────────────────────────────────────────────

/**
 * Returns a random timeout between one and two times the setting, so that standbys don't all run at the same time.
 */
export function electionTimeout({ parameters }: ServerContext, random: RandomValue): Micros {
  const least = minElectionTimeout(parameters);
  return between(random, least, 2 * least);
}

export function minElectionTimeout(parameters: Readonly<Record<string, string>>): Micros {
  return parseDuration(parameters["silence"] ?? "") ?? 1_200_000;
}

/** Whether the last heartbeat arrived within the minimum timeout. */
function hearsPrimary({ leader, heard, parameters }: ServerContext, now: Micros): boolean {
  return leader !== null && heard !== null && now - heard < minElectionTimeout(parameters);
}

/** The fields that are reset when a server's role changes. */
const CLEARED_ROLE = { votes: [], backed: [], blocks: [], pending: [], begins: false } as const;

/** Records a heartbeat from the current epoch or a newer one. */
export function follow(from: NodeId, { epoch }: Heartbeat, now: Micros): Change {
  return { ...CLEARED_ROLE, epoch, leader: from, heard: now };
}

/** Steps down without knowing the next primary. `highest` is an epoch that another server has started. */
export function stepDown({ voted }: ServerContext, highest: Epoch): Change {
  return { ...CLEARED_ROLE, leader: null, heard: null, voted: Math.max(voted, highest) };
}

// ── Votes ─────────────────────────────────────────────────────────────────────────────────────────────────────

/** Runs for the next epoch and votes for itself. */
export function startCandidacy({ id, voted, epoch }: ServerContext): Change {
  const candidacy = Math.max(voted, epoch) + 1;
  return { candidacy, voted: candidacy, votes: [id], objection: false, leader: null, heard: null };
}

/**
 * Whether the server can grant a vote. It votes once per epoch, only for a newer one, and never while it hears a
 * primary.
 */
export function grants(
  context: ServerContext,
  { epoch }: VoteRequest,
  now: Micros,
  isPrimary: boolean,
): boolean {
  return (
    !isPrimary && epoch > context.voted && epoch > context.epoch && !hearsPrimary(context, now)
  );
}

/** Returns the primary that this server hears, which it names when it refuses a vote. */
export function heardBy(context: ServerContext, now: Micros, isPrimary: boolean): NodeId | null {
  if (isPrimary) return context.id;
  return hearsPrimary(context, now) ? context.leader : null;
}

export function hasMajority({ votes, peers }: ServerContext): boolean {
  return votes.length >= majority(peers.length + 1);
}

// ── The primary ───────────────────────────────────────────────────────────────────────────────────────────────

/** Becomes the primary, starting from the disk's current blocks. */
export function becomePrimary({ id, candidacy }: ServerContext, blocks: Blocks): Change {
  return { ...CLEARED_ROLE, epoch: candidacy, leader: id, heard: null, blocks };
}

/** Returns the status of a request that this server has seen before, or null if it's new. */
export function findWrite(
  { blocks, pending }: ServerContext,
  client: NodeId,
  op: number,
): "done" | "pending" | null {
  if (pending.some((entry) => entry.client === client && entry.op === op)) return "pending";
  return blocks.some((entry) => entry?.client === client && entry.op === op) ? "done" : null;
}

/** Accepts a request. A write goes in the block after the last one that this server knows about. */
export function accept(
  context: ServerContext,
  client: NodeId,
  { op, operation }: ClientRequest,
): Change {
  const { epoch, blocks, pending, id } = context;
  const key = operation.key ?? "";
  if (operation.f === "read") {
    const request: DiskRequest = { type: "Read", epoch, client, op, key };
    return { pending: [...pending, { client, op, request }] };
  }
  const { value } = operation;
  const block = blocks.length;
  const entry: Entry = { epoch, writer: id, client, op, key, value };
  const request: DiskRequest = { type: "Write", epoch, block, client, op, key, value };
  return { blocks: [...blocks, entry], pending: [...pending, { client, op, request }] };
}

/** Removes a request that the disk has answered. */
export function settle({ pending }: ServerContext, client: NodeId, op: number): Change {
  return {
    pending: pending.filter((entry) => entry.client !== client || entry.op !== op),
  };
}
