/** What a replica holds and how late it takes it to be, and the pure functions that move it. */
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

/** Off: writes are stamped with the physical clock alone. */
export const HYBRID_CLOCK = "hybrid-clock";
/** Off: clients do not say what timestamps they have met. */
export const CLIENT_STAMP = "client-stamp";

/** A replica’s parameters. Times are local µs. */
export interface ReplicaConfig {
  /** How long a version may be unconfirmed before it is sent again. */
  readonly resend: Micros;
}

/** What a crash leaves in place. */
export interface ReplicaDisk {
  /** The timestamp of the last event. */
  readonly clock: HLC;
  /** What the own physical clock showed at that event, in ms. */
  readonly pt: number;
  /** Each key’s register: the version with the latest timestamp that has come here. */
  readonly registers: Readonly<Record<string, Version>>;
  /** The keys of which a peer has not confirmed what this replica holds. */
  readonly owed: Readonly<Record<NodeId, readonly string[]>>;
  /** The last operation of each client that asked here, with its answer. */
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

/** The timestamp of a receipt, and who gave it; a message without one is received as a local event happens. */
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

/** The messages of one step bear the same timestamp. */
export function tickForSending(context: ReplicaContext, { now }: Pick<NodeEvent, "now">): Change {
  const pt = hlc.physicalTime(now);
  return { clock: isHybrid(context) ? hlc.tick(context.clock, pt) : { l: pt, c: 0 }, pt };
}

/**
 * The clock of a replica that begins to count by hybrid time in the middle of a run: past all that it holds. What was stamped by clocks
 * alone may be ahead of all that it has heard.
 */
export function adoptHybrid({ clock, registers }: ReplicaContext): HLC {
  return Object.values(registers).reduce(
    (latest, { stamp }) => hlc.later(latest, hlc.unpack(stamp.counter)),
    clock,
  );
}

// ── Registers ─────────────────────────────────────────────────────────────────────────────────────────────────

/** The one with the later timestamp; both are the same write where timestamps are equal, unless clocks alone gave them. */
function latest(a: Version | null, b: Version): Version {
  return lwwRegister.merge(a, b) as Version;
}

function isSame(a: Version, b: Version): boolean {
  return compareTags(a.stamp, b.stamp) === 0;
}

/** Everybody else is to hear of what it holds of a key. */
function owedToAll({ peers, owed }: ReplicaContext, key: string): ReplicaContext["owed"] {
  return Object.fromEntries(
    peers.map((peer) => [peer, [...new Set([...(owed[peer] ?? []), key])].toSorted()]),
  );
}

function settled(owed: ReplicaContext["owed"], peer: NodeId, key: string): ReplicaContext["owed"] {
  const keys = (owed[peer] ?? []).filter((owedKey) => owedKey !== key);
  return { ...owed, [peer]: keys };
}

/** A version that meets the one that is there, and which of the two stands. */
interface VersionComparison {
  readonly version: Version;
  readonly before: Version | null;
  readonly stands: Version;
}

/** A client’s write: stamped by this replica, and then one version among others. */
export function written(
  { id, clock, registers }: ReplicaContext,
  { op, key, value, from }: Received<Write>,
): VersionComparison {
  const version = { value, stamp: { counter: hlc.pack(clock), by: id }, client: from, op };
  const before = registers[key] ?? null;
  return { version, before, stands: latest(before, version) };
}

export function write(context: ReplicaContext, message: Received<Write>): Change {
  const { version, stands } = written(context, message);
  const { key, op, from } = message;
  const answered = { ...context.answered, [from]: { op, f: "write", version } } as const;
  if (stands !== version) return { answered };
  const registers = { ...context.registers, [key]: version };
  return { answered, registers, owed: owedToAll(context, key) };
}

export function read(
  { registers, answered }: ReplicaContext,
  { op, key, from }: Received<Read>,
): Change {
  return { answered: { ...answered, [from]: { op, f: "read", version: registers[key] ?? null } } };
}

/** What another replica’s version comes to here; null where it is the very one that is there. */
export function compareWithStored(
  { registers }: ReplicaContext,
  { key, version }: Replicate,
): VersionComparison | null {
  const before = registers[key] ?? null;
  if (before !== null && isSame(before, version)) return null;
  return { version, before, stands: latest(before, version) };
}

/** What is told of a version that takes the place of what was there; null when it does not. */
export function winner(meeting: VersionComparison | null): Compared | null {
  if (meeting === null || meeting.stands !== meeting.version) return null;
  const { version, before } = meeting;
  return {
    ...{ client: version.client, ...stampedOf(version) },
    ...{ kept: writeOf(version), dropped: before && writeOf(before) },
    ...(before && { other: stampedOf(before) }),
  };
}

/** What is told of a version that has to go for what was there; null when it stays. */
export function loser(meeting: VersionComparison | null) {
  if (meeting === null || meeting.stands === meeting.version) return null;
  const { version, stands } = meeting;
  return {
    ...{ client: version.client, ...stampedOf(version) },
    ...{ kept: writeOf(stands), dropped: writeOf(version), other: stampedOf(stands) },
  };
}

function stampedOf({ value, stamp: { counter, by } }: Version) {
  return { value, stamp: hlc.unpack(counter), by };
}

/** Merges it. A node that holds something later tells the others in its own time, and has not forgotten to. */
export function merge(context: ReplicaContext, message: Received<Replicate>): Change {
  const { key, version, from } = message;
  const outcome = compareWithStored(context, message);
  if (outcome === null) return { owed: settled(context.owed, from, key) };
  if (outcome.stands !== version) return {};
  // What it owed the others has been overtaken; whose version it is tells them.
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

/** What somebody has not confirmed yet, by peer and key. */
export function unconfirmed({
  peers,
  owed,
}: ReplicaContext): readonly (readonly [NodeId, string])[] {
  return peers.flatMap((peer) => (owed[peer] ?? []).map((key) => [peer, key] as const));
}

/** What it holds of a key, stamped with its clock as it is. */
export function replicateOf({ registers, clock }: ReplicaContext, key: string): Replicate {
  return { type: "Replicate", key, version: registers[key]!, at: clock };
}
