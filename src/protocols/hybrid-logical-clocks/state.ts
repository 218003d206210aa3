/** A replica's state, and the pure functions that update its clock and registers. */
import {
  compareTags,
  lwwRegister,
  type Boot,
  type Micros,
  type NodeEvent,
  type NodeId,
  type Received,
} from "#sdk";
import * as hlc from "./clock.ts";
import type { HLC, Leader } from "./clock.ts";
import {
  writeOf,
  type Ack,
  type Read,
  type Replicate,
  type Reply,
  type StoreMessage,
  type Version,
  type Write,
} from "./messages.ts";
import type { Compared } from "./text.ts";

/** With this rule off, timestamps come from the wall clock alone. */
export const HYBRID_CLOCK = "hybrid-clock";
/** With this rule off, clients don't send the highest timestamp that they've seen. */
export const CLIENT_STAMP = "client-stamp";

/** A replica's configuration. Times are in µs on its own clock. */
export interface ReplicaConfig {
  /** How long to wait for an acknowledgment before resending a version. */
  readonly resend: Micros;
}

/** The state that survives a crash. */
export interface ReplicaDisk {
  /** The timestamp of the last event. */
  readonly clock: HLC;
  /** The wall clock's reading at that event, in ms. */
  readonly pt: number;
  /** The version with the highest timestamp that the replica has received for each key. */
  readonly registers: Readonly<Record<string, Version>>;
  /** The keys whose current version each peer hasn't acknowledged yet. */
  readonly owed: Readonly<Record<NodeId, readonly string[]>>;
  /** Each client's last operation at this replica, with its response. */
  readonly answered: Readonly<Record<NodeId, Pick<Reply, "op" | "f" | "version">>>;
}

export interface ReplicaContext extends ReplicaDisk {
  readonly id: NodeId;
  readonly peers: readonly NodeId[];
  readonly config: ReplicaConfig;
  readonly rules: Readonly<Record<string, boolean>>;
}

type Change = Partial<ReplicaContext>;

/** Returns the context of a replica with an empty disk. */
export function initialContext({ id, peers, settings, config }: Boot): ReplicaContext {
  const empty = { clock: hlc.START, pt: 0, registers: {}, owed: {}, answered: {} };
  return { ...empty, id, peers, config: config as ReplicaConfig, rules: settings.rules };
}

// ── The clock ─────────────────────────────────────────────────────────────────────────────────────────────────

export function isHybrid({ rules }: Pick<ReplicaContext, "rules">): boolean {
  return rules[HYBRID_CLOCK] !== false;
}

type Stamped = Pick<Received<StoreMessage>, "at" | "now">;

/** Returns a receive event's timestamp and its source. A message without a timestamp counts as a local event. */
export function receiptOf(
  context: ReplicaContext,
  { at, now }: Stamped,
): { readonly clock: HLC; readonly pt: number; readonly leader: Leader } {
  const pt = hlc.physicalTime(now);
  if (!isHybrid(context)) return { clock: { l: pt, c: 0 }, pt, leader: "physical" };
  const own = context.clock;
  if (at !== null)
    return { clock: hlc.receive(own, at, pt), pt, leader: hlc.leaderOf(own, at, pt) };
  return { clock: hlc.tick(own, pt), pt, leader: pt > own.l ? "physical" : "own" };
}

/** Advances the clock for a send event. All messages sent in one step share this timestamp. */
export function tickForSending(context: ReplicaContext, { now }: Pick<NodeEvent, "now">): Change {
  const pt = hlc.physicalTime(now);
  return { clock: isHybrid(context) ? hlc.tick(context.clock, pt) : { l: pt, c: 0 }, pt };
}

/**
 * Returns the starting timestamp when the hybrid clock is turned on mid-run. It covers every stored version, because a
 * wall clock timestamp can be ahead of the replica's last event.
 */
export function adoptHybrid({ clock, registers }: ReplicaContext): HLC {
  return Object.values(registers).reduce(
    (latest, { stamp }) => hlc.later(latest, hlc.unpack(stamp.counter)),
    clock,
  );
}

// ── Registers ─────────────────────────────────────────────────────────────────────────────────────────────────

/** Returns the version with the later timestamp. */
function latest(a: Version | null, b: Version): Version {
  return lwwRegister.merge(a, b) as Version;
}

function isSame(a: Version, b: Version): boolean {
  return compareTags(a.stamp, b.stamp) === 0;
}

/** Marks a key as unacknowledged by every peer. */
function owedToAll({ peers, owed }: ReplicaContext, key: string): ReplicaContext["owed"] {
  return Object.fromEntries(
    peers.map((peer) => [peer, [...new Set([...(owed[peer] ?? []), key])].toSorted()]),
  );
}

function settled(owed: ReplicaContext["owed"], peer: NodeId, key: string): ReplicaContext["owed"] {
  const keys = (owed[peer] ?? []).filter((owedKey) => owedKey !== key);
  return { ...owed, [peer]: keys };
}

/** An incoming version, the stored version, and the one that wins. */
interface VersionComparison {
  readonly version: Version;
  readonly before: Version | null;
  readonly survivor: Version;
}

/** Stamps a client's write and compares it with the stored version. */
export function written(
  { id, clock, registers }: ReplicaContext,
  { op, key, value, from }: Received<Write>,
): VersionComparison {
  const version = { value, stamp: { counter: hlc.pack(clock), by: id }, client: from, op };
  const before = registers[key] ?? null;
  return { version, before, survivor: latest(before, version) };
}

export function write(context: ReplicaContext, message: Received<Write>): Change {
  const { version, survivor } = written(context, message);
  const { key, op, from } = message;
  const answered = { ...context.answered, [from]: { op, f: "write", version } } as const;
  if (survivor !== version) return { answered };
  const registers = { ...context.registers, [key]: version };
  return { answered, registers, owed: owedToAll(context, key) };
}

export function read(
  { registers, answered }: ReplicaContext,
  { op, key, from }: Received<Read>,
): Change {
  return { answered: { ...answered, [from]: { op, f: "read", version: registers[key] ?? null } } };
}

/** Compares a peer's version with the stored one. Returns null if they're the same version. */
export function compareWithStored(
  { registers }: ReplicaContext,
  { key, version }: Replicate,
): VersionComparison | null {
  const before = registers[key] ?? null;
  if (before !== null && isSame(before, version)) return null;
  return { version, before, survivor: latest(before, version) };
}

/** Returns the log data for an incoming version that wins, or null if it doesn't. */
export function winner(comparison: VersionComparison | null): Compared | null {
  if (comparison === null || comparison.survivor !== comparison.version) return null;
  const { version, before } = comparison;
  return {
    ...{ client: version.client, ...stampedOf(version) },
    ...{ kept: writeOf(version), dropped: before && writeOf(before) },
    ...(before && { other: stampedOf(before) }),
  };
}

/** Returns the log data for an incoming version that loses, or null if it doesn't. */
export function loser(comparison: VersionComparison | null) {
  if (comparison === null || comparison.survivor === comparison.version) return null;
  const { version, survivor } = comparison;
  return {
    ...{ client: version.client, ...stampedOf(version) },
    ...{ kept: writeOf(survivor), dropped: writeOf(version), other: stampedOf(survivor) },
  };
}

function stampedOf({ value, stamp: { counter, by } }: Version) {
  return { value, stamp: hlc.unpack(counter), by };
}

/** Merges a peer's version. If the stored version is later, its writer is already responsible for replicating it. */
export function merge(context: ReplicaContext, message: Received<Replicate>): Change {
  const { key, version, from } = message;
  const outcome = compareWithStored(context, message);
  if (outcome === null) return { owed: settled(context.owed, from, key) };
  if (outcome.survivor !== version) return {};
  // The replica stops resending its old version, because the new version's writer sends that one to everyone.
  const owed = context.peers.reduce((all, peer) => settled(all, peer, key), context.owed);
  return { owed, registers: { ...context.registers, [key]: version } };
}

export function acknowledged(
  { registers, owed }: ReplicaContext,
  { key, version, from }: Received<Ack>,
): Change {
  const own = registers[key];
  return own !== undefined && isSame(own, version) ? { owed: settled(owed, from, key) } : {};
}

/** Lists the unacknowledged versions as pairs of peer and key. */
export function unconfirmed({
  peers,
  owed,
}: ReplicaContext): readonly (readonly [NodeId, string])[] {
  return peers.flatMap((peer) => (owed[peer] ?? []).map((key) => [peer, key] as const));
}

/** Builds the message that replicates a key's version, with the replica's current timestamp. */
export function replicateOf({ registers, clock }: ReplicaContext, key: string): Replicate {
  return { type: "Replicate", key, version: registers[key]!, at: clock };
}
