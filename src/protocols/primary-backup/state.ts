/** A server's context and the pure functions that update it. */
import {
  majority,
  numberOf,
  type Application,
  type Boot,
  type ClientReply,
  type ClientRequest,
  type Micros,
  type NodeId,
  type Settings,
} from "#sdk";
import { append, compactedOf, lengthOf, type StoredLog } from "./log.ts";
import type { Epoch, Entry, LogPosition, Update } from "./messages.ts";

/** With this rule off, the primary acknowledges a write before any backup has it. */
export const WAIT_FOR_BACKUP = "wait-for-backup";
/** With this rule off, the operator promotes the first backup that replies. */
export const LONGEST_LOG = "longest-log";

/** A server's parameters. Times are local µs. */
export interface ServerConfig {
  /** The initial primary. */
  readonly first: NodeId;
  /** How often the primary ships a batch of updates and resends lost ones. The `ship` parameter overrides it. */
  readonly ship: Micros;
  /** How long the primary waits for backups before it continues alone, if `silence` allows that. */
  readonly fallback: Micros;
  /** The state machine that the log drives. Without one, the log is never compacted, and reads search it. */
  readonly application?: Application;
}

/** What the primary knows about one backup. Each field is a log length. */
export interface Progress {
  /** How much the backup has acknowledged, or -1 before it joins the epoch. */
  readonly acked: number;
  /** How much the primary has sent. */
  readonly sent: number;
  /** How much had been sent at the last batch. Anything still unacknowledged at the next one is resent. */
  readonly mark: number;
}

/** A request that gets its reply once enough backups hold the first `length` entries. */
export interface Waiting {
  readonly client: NodeId;
  readonly op: number;
  readonly length: number;
  /** The key of a read; null for a write. */
  readonly reads: string | null;
  /** The application's answer, if there is an application. */
  readonly answer?: unknown;
}

export interface ServerContext extends Settings, StoredLog {
  readonly id: NodeId;
  readonly peers: readonly NodeId[];
  readonly operator: NodeId;
  readonly config: ServerConfig;
  /** The highest epoch that the server has seen. It rejects older ones. */
  readonly epoch: Epoch;
  /** That epoch's primary, or null if it's unknown. */
  readonly primary: NodeId | null;
  /** The latest epoch in which this log was a prefix of the primary's. */
  readonly synced: Epoch;

  /** Each backup's progress. Only a primary tracks it. */
  readonly progress: Readonly<Record<NodeId, Progress>>;
  readonly waiting: readonly Waiting[];
  /** True if the primary timed out on its backups and is acknowledging writes without them. */
  readonly alone: boolean;
  /** How many entries the server discarded to join this epoch. Its next append resets this. */
  readonly dropped: number;
  /** True if the server booted from an existing disk. */
  readonly restarted: boolean;
}

/** An update to the context. */
type Change = Partial<ServerContext>;

/** What a server's disk holds. */
export interface ServerDisk extends Partial<StoredLog> {
  readonly epoch?: Epoch;
  readonly primary?: NodeId | null;
  readonly synced?: Epoch;
}

/** Returns a server's context at boot. */
export function startServer(boot: Boot): ServerContext {
  const config = boot.config as ServerConfig;
  const disk = boot.disk as ServerDisk;
  const context: ServerContext = {
    id: boot.id,
    peers: boot.peers,
    operator: boot.members["operator"]?.[0] ?? "",
    config,
    rules: boot.settings.rules,
    parameters: boot.settings.parameters,
    epoch: disk.epoch ?? 1,
    primary: disk.primary === undefined ? config.first : disk.primary,
    synced: disk.synced ?? 1,
    log: disk.log ?? [],
    applied: disk.applied,
    progress: {},
    waiting: [],
    alone: false,
    dropped: 0,
    restarted: disk.epoch !== undefined,
  };
  return { ...context, ...(isPrimary(context) ? lead(context) : {}) };
}

/** Whether the server is the primary of the highest epoch that it has seen. */
export function isPrimary({ id, primary }: ServerContext): boolean {
  return primary === id;
}

export function logPosition(context: ServerContext): LogPosition {
  return { synced: context.synced, length: lengthOf(context) };
}

// ── Waiting for backups ───────────────────────────────────────────────────────────────────────────────────────

/** Returns how many backups the `replication` setting requires for each write. */
export function backupsRequested(
  parameters: Readonly<Record<string, string>>,
  backups: number,
): number {
  switch (parameters["replication"]) {
    case "asynchronous":
      return 0;
    case "synchronous":
      return backups;
    default:
      return Math.min(semiSyncAcks(parameters), backups);
  }
}

function semiSyncAcks(parameters: Settings["parameters"]): number {
  return numberOf(parameters["acks"] ?? "1");
}

/**
 * Returns how many servers a failover needs. A semi-synchronous write is on the primary and `acks` backups, and the
 * quorum has to include one of them. That applies in every mode, because the mode can change during a run.
 */
export function failoverQuorum(parameters: Settings["parameters"], servers: number): number {
  return Math.max(majority(servers), servers - semiSyncAcks(parameters));
}

/** Returns how many backups the primary currently waits for. */
export function backupsWaitedFor({ parameters, rules, peers, alone }: ServerContext): number {
  return alone || rules[WAIT_FOR_BACKUP] === false ? 0 : backupsRequested(parameters, peers.length);
}

/** Returns the length of the prefix that `count` backups have acknowledged. */
function heldBy(context: ServerContext, count: number): number {
  if (count === 0) return lengthOf(context);
  const { progress, peers } = context;
  const acked = peers.map((peer) => progress[peer]?.acked ?? -1).toSorted((a, b) => b - a);
  return acked[count - 1] ?? -1;
}

/** Returns the length of the prefix that enough backups hold. */
export function safeLength(context: ServerContext): number {
  return heldBy(context, backupsWaitedFor(context));
}

/** Returns the requests that can be answered now. */
export function answerable(context: ServerContext): readonly Waiting[] {
  const safe = safeLength(context);
  return context.waiting.filter(({ length }) => length <= safe);
}

export function withoutAnswered(context: ServerContext): Change {
  const done = answerable(context);
  return done.length === 0
    ? {}
    : { waiting: context.waiting.filter((waiting) => !done.includes(waiting)) };
}

/** Returns the reply to a waiting request. A read sees the log as it was when the read arrived. */
export function answerFor(
  context: ServerContext,
  { op, length, reads, answer }: Waiting,
): ClientReply {
  const value = answer ?? (reads === null ? null : valueOf(context.log.slice(0, length), reads));
  return { type: "ClientReply", op, ok: true, value, leader: context.id };
}

/** Returns a key's latest value, or null if it was never written. */
export function valueOf(log: readonly Entry[], key: string): unknown {
  return log.findLast((entry) => entry.key === key)?.value ?? null;
}

/** Whether enough backups hold the whole log for the primary to start waiting for them again. */
export function backupsHaveCaughtUp(context: ServerContext): boolean {
  const requested = backupsRequested(context.parameters, context.peers.length);
  return heldBy(context, requested) >= lengthOf(context);
}

// ── The primary ───────────────────────────────────────────────────────────────────────────────────────────────

/** Returns the state of a new primary, which doesn't know yet what its backups hold. */
export function lead(context: ServerContext): Change {
  const { peers, epoch } = context;
  const begun: Progress = { acked: -1, sent: lengthOf(context), mark: -1 };
  return {
    synced: epoch,
    progress: Object.fromEntries(peers.map((peer) => [peer, begun])),
    waiting: [],
    alone: false,
  };
}

/** Queues a request for its reply. A write is appended to the log, unless it's a retry. */
export function accept(
  context: ServerContext,
  client: NodeId,
  { op, operation }: ClientRequest,
): Change {
  const { waiting, epoch, applied } = context;
  const { application } = context.config;
  const length = lengthOf(context);
  if (waiting.some((entry) => entry.client === client && entry.op === op)) return {};
  const key = operation.key ?? "";
  if (operation.f === "read") {
    const answer = application?.apply(applied?.state ?? application.initial, operation).value;
    return { waiting: [...waiting, { client, op, length, reads: key, answer }] };
  }
  const index = indexOfRequest(context, client, op);
  if (index >= 0) return { waiting: [...waiting, { client, op, length: index + 1, reads: null }] };
  const entry: Entry = { epoch, client, op, key, value: operation.value };
  const { stored, answer } = append(context, [entry], application);
  return {
    waiting: [...waiting, { client, op, length: length + 1, reads: null, answer }],
    ...stored,
  };
}

/** Returns the index of a retried write in the log, or -1. The clients of an application never retry. */
function indexOfRequest({ log, config }: ServerContext, client: NodeId, op: number): number {
  return config.application
    ? -1
    : log.findIndex((entry) => entry.client === client && entry.op === op);
}

/** Whether a write would be new to its log. */
export function isNewWrite(
  context: ServerContext,
  client: NodeId,
  { op, operation }: ClientRequest,
): boolean {
  return operation.f === "write" && indexOfRequest(context, client, op) < 0;
}

/** Returns where a backup's next batch starts. Entries that went unacknowledged for an interval are resent. */
function shipFrom({ acked, sent, mark }: Progress): number {
  return acked < mark || acked < 0 ? Math.max(0, acked) : sent;
}

export interface Shipment {
  readonly to: NodeId;
  readonly update: Update;
}

function shipment(context: ServerContext, to: NodeId, previous: number): Shipment {
  const { epoch, log, applied } = context;
  const start = previous - compactedOf(context);
  const update: Update =
    start >= 0
      ? { type: "Update", epoch, previous, entries: log.slice(start) }
      : {
          type: "Update",
          epoch,
          previous: lengthOf(context),
          entries: [],
          snapshot: applied!.state,
        };
  return { to, update };
}

/** Returns the next batch: new entries and any that seem to be lost. */
export function shipments(context: ServerContext): readonly Shipment[] {
  return context.peers.flatMap((to) => {
    const progress = context.progress[to]!;
    const from = shipFrom(progress);
    return progress.acked >= 0 && from >= lengthOf(context) ? [] : [shipment(context, to, from)];
  });
}

/** Returns the entries that haven't been sent yet. */
export function freshShipments(context: ServerContext): readonly Shipment[] {
  return context.peers.flatMap((to) => {
    const { sent } = context.progress[to]!;
    return sent >= lengthOf(context) ? [] : [shipment(context, to, sent)];
  });
}

/** Returns the whole log for each backup, which needs it to join the epoch. */
export function wholeLog(context: ServerContext): readonly Shipment[] {
  return context.peers.map((to) => shipment(context, to, 0));
}

/** Records that the log was sent. `tick` is true for a periodic batch. */
export function shipped(context: ServerContext, tick: boolean): Change {
  const length = lengthOf(context);
  return {
    progress: Object.fromEntries(
      Object.entries(context.progress).map(([peer, progress]) => [
        peer,
        { ...progress, sent: length, ...(tick ? { mark: progress.sent } : {}) },
      ]),
    ),
  };
}

/** Records how much a backup holds. That only grows within an epoch, unless the backup has lost its disk. */
export function acknowledged(context: ServerContext, peer: NodeId, length: number): Change {
  const before = context.progress[peer]!;
  const wasWiped = length <= 0 && length < before.acked;
  if (length <= before.acked && !wasWiped) return {};
  const progress = { ...context.progress, [peer]: { ...before, acked: length } };
  const next = { ...context, progress };
  return { progress, alone: context.alone && !backupsHaveCaughtUp(next) };
}

// ── A backup ──────────────────────────────────────────────────────────────────────────────────────────────────

/** Returns the state of a server that's sealed for an epoch but doesn't know its primary yet. */
export function sealedAt(epoch: Epoch): Change {
  return { epoch, primary: null, progress: {}, waiting: [], alone: false };
}

/** Records an epoch's primary. */
export function follow(context: ServerContext, epoch: Epoch, primary: NodeId): Change {
  const next = { ...context, ...sealedAt(epoch), primary };
  return primary === context.id ? { ...next, ...lead(next) } : next;
}

/**
 * Applies an update to a backup. Joining an epoch takes the whole log. After that, each index is written only once,
 * so duplicate and late updates change nothing.
 */
export function write(
  context: ServerContext,
  { epoch, previous, entries, snapshot }: Update,
): Change {
  const { log, synced, config } = context;
  const length = lengthOf(context);
  if (snapshot !== undefined) {
    if (synced === epoch && previous <= length) return {};
    return {
      log: [],
      applied: { state: snapshot, compacted: previous },
      synced: epoch,
      dropped: 0,
    };
  }
  if (synced !== epoch) {
    if (previous !== 0) return {};
    // A compacted log can't be compared with the new one.
    const dropped = compactedOf(context) > 0 ? 0 : length - commonLength(log, entries);
    const stored = config.application
      ? append({ log: [] }, entries, config.application).stored
      : { log: entries };
    return { ...stored, synced: epoch, dropped };
  }
  if (previous > length || previous + entries.length <= length) return {};
  return {
    dropped: 0,
    ...append(context, entries.slice(length - previous), config.application).stored,
  };
}

/** Returns the length of the prefix that two logs share. */
function commonLength(a: readonly Entry[], b: readonly Entry[]): number {
  const same = (x: Entry, y: Entry): boolean =>
    x.epoch === y.epoch && x.client === y.client && x.op === y.op;
  const parted = a.findIndex((entry, i) => b[i] === undefined || !same(entry, b[i]));
  return parted < 0 ? a.length : parted;
}

/** Returns how much of its primary's log a backup holds, or -1 if it hasn't joined the epoch. */
export function heldOf(context: ServerContext): number {
  return context.synced === context.epoch ? lengthOf(context) : -1;
}
