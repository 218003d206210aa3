/**
 * What a node keeps, and what it does with views, keys and those who ask for them. Of each key exactly one node may answer
 * at any time. The old node answers until it knows the new view; from then on it sends, and the new node answers once it has received.
 */
import {
  ruleOn,
  type Boot,
  type Disk,
  type NodeId,
  type ProtocolNode,
  type Received as Delivered,
  type Settings,
} from "#sdk";
import type {
  Answer,
  Change,
  Fetch,
  Get,
  Put,
  Received,
  Stored,
  Transfer,
  HashingMessage,
} from "./messages.ts";
import type { logEvents } from "./text.ts";
import { tableOf, type Table } from "./placement.ts";
import { changeAtStart, isNewer, type ServiceConfig } from "./views.ts";

/** A new node answers only for what it has received. */
export const HANDOFF = "handoff";
/** A client that asks by another view than the node's own is not answered. */
export const SAME_VIEW = "same-view";
/** An old node keeps its copies until the new one has them on disk. */
export const KEEP_UNTIL_RECEIVED = "keep-until-received";

/** The kind of node that keeps keys. */
export const NODE = "node";

export interface NodeConfig extends ServiceConfig {
  readonly membership: NodeId;
  /** How long it waits before it asks and sends again, in local µs. */
  readonly resend: number;
}

type Keys = Readonly<Record<string, Stored>>;

/** Everything from `load` on is durable. */
export interface NodeContext {
  readonly id: NodeId;
  readonly config: NodeConfig;
  readonly rules: Settings["rules"];
  /** Whether the node still has to load its share of the initial data set. */
  readonly load: boolean;
  readonly change: Change;
  readonly keys: Keys;
  /** From whom keys are to come. */
  readonly awaiting: readonly NodeId[];
  /** Which keys have been sent to whom and are not known to be there. */
  readonly sending: Readonly<Record<NodeId, readonly string[]>>;
}

/** What a disk holds from the factory on: a data set that is to be loaded at the first start. */
export const UNLOADED: Disk = { load: true };

type StorageNode = ProtocolNode<HashingMessage, typeof logEvents, NodeContext>;

/** Returns the context of a node with an empty disk. */
export function initialContext(boot: Boot): NodeContext {
  return {
    id: boot.id,
    config: boot.config as NodeConfig,
    rules: boot.settings.rules,
    load: false,
    change: changeAtStart(boot),
    keys: {},
    awaiting: [],
    sending: {},
  };
}

/** Loads the node's share of the data set at its first boot, and saves its record at every boot. */
export function start(node: StorageNode): void {
  const { id, load, change, config } = node.context;
  if (load) node.assign({ load: false, keys: loaded(tableOf(change.now, config.keys), id) });
  node.persist();
}

/** The part of the data set that belongs to a node, each key with the value that it begins with. */
function loaded(table: Table, id: NodeId): Keys {
  const mine: Record<string, Stored> = {};
  for (const [key, owner] of Object.entries(table))
    if (owner === id) mine[key] = { key, value: firstValue(key), version: 1, seen: {}, first: id };
  return mine;
}

/** What is stored under a key at the start. */
export function firstValue(key: string): string {
  return `${key}.0`;
}

export function isMember({ change, id }: NodeContext): boolean {
  return change.now.members.includes(id);
}

/** Whether keys are still to come or to go. */
export function isMoving({ awaiting, sending }: NodeContext): boolean {
  return awaiting.length > 0 || Object.keys(sending).length > 0;
}

/** From whom a key is still to come; null when it is not. */
export function awaitedFrom({ change, config, id, awaiting }: NodeContext, key: string) {
  if (awaiting.length === 0 || change.before === null) return null;
  const from = tableOf(change.before, config.keys)[key];
  return from !== undefined && awaiting.includes(from) && ownerOf(change, config, key) === id
    ? from
    : null;
}

function ownerOf({ now }: Change, { keys }: ServiceConfig, key: string): NodeId | undefined {
  return tableOf(now, keys)[key];
}

// ── Views ─────────────────────────────────────────────────────────────────────────────────────────────────────

/** The keys that a new view moves away from a node, by recipient. */
type Leaving = Readonly<Record<NodeId, readonly string[]>>;

/** A view comes: what belongs elsewhere now is sent there. Known views change nothing. */
export function adopt(node: StorageNode, { change }: { readonly change: Change }): void {
  if (isNewer(change, node.context.change)) logMoves(node, switchView(node, change));
}

/** Switches to a newer view, saves the node's whole record, and sends each departing key to its new owner. */
function switchView(node: StorageNode, change: Change): Leaving {
  const { id, config, keys } = node.context;
  const table = tableOf(change.now, config.keys);
  const before = change.before === null ? null : tableOf(change.before, config.keys);
  const awaiting = new Set<NodeId>();
  for (const [key, owner] of Object.entries(table)) {
    const from = before?.[key] ?? id;
    if (owner === id && from !== id) awaiting.add(from);
  }
  const leaving: Record<NodeId, string[]> = {};
  for (const key of Object.keys(keys)) {
    const owner = table[key];
    if (owner !== undefined && owner !== id) (leaving[owner] ??= []).push(key);
  }
  node.assign({ change, awaiting: [...awaiting] });
  if (ruleOn(node.context, KEEP_UNTIL_RECEIVED)) node.assign({ sending: leaving });
  else node.assign({ sending: {}, keys: without(keys, Object.values(leaving).flat()) });
  node.persist();
  for (const [to, which] of Object.entries(leaving)) node.send(to, transfer(change, keys, which));
  return leaving;
}

function logMoves(node: StorageNode, leaving: Leaving): void {
  const { awaiting } = node.context;
  const keys = Object.values(leaving).flat().length;
  const keeps = ruleOn(node.context, KEEP_UNTIL_RECEIVED);
  if (keys > 0) node.log("gives", { keys, to: Object.keys(leaving), keeps });
  else if (awaiting.length > 0) node.log("waits", { from: awaiting });
}

function transfer(change: Change, keys: Keys, which: readonly string[]): Transfer {
  return {
    type: "Transfer",
    change,
    keys: which.flatMap((key) => (keys[key] ? [keys[key]] : [])),
  };
}

function without(keys: Keys, which: readonly string[]): Keys {
  const left = new Set(which);
  return Object.fromEntries(Object.entries(keys).filter(([key]) => !left.has(key)));
}

// ── Keys on their way ─────────────────────────────────────────────────────────────────────────────────────────

/** Keys come. They are on disk before it says so; a node that has a newer version of one keeps that. */
export function take(node: StorageNode, { change, keys, from }: Delivered<Transfer>): void {
  const leaving = isNewer(change, node.context.change) ? switchView(node, change) : null;
  const { epoch } = change.now;
  if (epoch !== node.context.change.now.epoch || !node.context.awaiting.includes(from)) {
    // Late copies of what came long ago: their sender may forget them.
    node.reply({ type: "Received", epoch });
    if (leaving) logMoves(node, leaving);
    return;
  }
  const merged: Record<string, Stored> = { ...node.context.keys };
  for (const stored of keys)
    if ((merged[stored.key]?.version ?? 0) < stored.version) merged[stored.key] = stored;
  const awaiting = node.context.awaiting.filter((sender) => sender !== from);
  node.assign({ keys: merged, awaiting });
  // If the view has just switched, that write already includes these keys.
  if (!leaving) node.persist();
  node.reply({ type: "Received", epoch });
  node.log("received", { keys: keys.length, from, left: awaiting.length });
}

/** The new node has them: the old one forgets them. */
export function forget(node: StorageNode, { epoch, from }: Delivered<Received>): void {
  const { [from]: gone, ...sending } = node.context.sending;
  if (gone === undefined || epoch !== node.context.change.now.epoch) return;
  node.assign({ sending, keys: without(node.context.keys, gone) });
  node.persist();
  node.log("forgets", { keys: gone.length, to: from });
}

/** Somebody waits for keys: they are sent again, or it hears that there are none left for it. */
export function sendAgain(node: StorageNode, fetch: Delivered<Fetch>): void {
  const { change, keys, sending } = node.context;
  if (fetch.change.now.epoch !== change.now.epoch) adopt(node, fetch);
  else node.reply(transfer(change, keys, sending[fetch.from] ?? []));
}

/** It has waited for a while: it asks for what is to come, and sends again what is not known to be there. */
export function remind(node: StorageNode): void {
  const { change, keys, awaiting, sending } = node.context;
  node.send(awaiting, { type: "Fetch", change });
  for (const [to, which] of Object.entries(sending)) node.send(to, transfer(change, keys, which));
}

// ── Who asks ──────────────────────────────────────────────────────────────────────────────────────────────────

/** Why it does not answer; null when it does. */
function rejectionFor(context: NodeContext, { op, key, epoch }: Get | Put): Answer | null {
  const { rules, change, config, id } = context;
  if (rules[SAME_VIEW] !== false) {
    if (epoch < change.now.epoch) return { type: "Moved", op, change };
    // It has not heard of that view yet, or it has lost its disk.
    if (epoch > change.now.epoch || ownerOf(change, config, key) !== id)
      return { type: "Moving", op };
  }
  return rules[HANDOFF] !== false && awaitedFrom(context, key) !== null
    ? { type: "Moving", op }
    : null;
}

/** Tells the client why its request can't be served yet, if that is so. Returns whether the request was rejected. */
function rejectIfUnready(node: StorageNode, request: Get | Put): boolean {
  const rejection = rejectionFor(node.context, request);
  if (!rejection) return false;
  node.reply(rejection);
  node.log(rejection.type === "Moved" ? "old-view" : "still-moving");
  return true;
}

/** A lookup. */
export function lookup(node: StorageNode, request: Get): void {
  if (rejectIfUnready(node, request)) return;
  const { op, key } = request;
  const stored = node.context.keys[key];
  if (stored) return node.reply({ type: "Hit", op, value: stored.value, version: stored.version });
  node.reply({ type: "Miss", op });
  node.log("has-none", { key });
}

/** A write. One that has taken effect already is answered again. */
export function store(node: StorageNode, request: Delivered<Put>): void {
  if (rejectIfUnready(node, request)) return;
  const { op, key, value, from } = request;
  const { id, keys } = node.context;
  const before = keys[key];
  const last = before?.seen[from] ?? 0;
  // A late copy of an older one: its client has long gone on.
  if (last > op) return;
  const version = (before?.version ?? 0) + (last === op ? 0 : 1);
  if (last < op) {
    const seen = { ...before?.seen, [from]: op };
    const stored: Stored = { key, value, version, seen, first: before?.first ?? id };
    node.assign({ keys: { ...keys, [key]: stored } });
  }
  node.reply({ type: "Done", op, version });
}
