/**
 * A storage node's state, and how it handles views, transfers, and requests. At most one node serves a key at any time: the
 * old owner until it learns of the new view, and the new owner once it has received the key.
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
import { firstValue } from "./values.ts";
import { changeAtStart, isNewer, type ServiceConfig } from "./membership-view.ts";

/** A new owner serves a key only after receiving it. */
export const HANDOFF = "handoff";
/** A node rejects a request whose view differs from its own. */
export const SAME_VIEW = "same-view";
/** The old owner keeps its copies until the new owner has them on disk. */
export const KEEP_UNTIL_RECEIVED = "keep-until-received";

/** The kind of node that stores keys. */
export const NODE = "node";

export interface NodeConfig extends ServiceConfig {
  readonly membership: NodeId;
  /** How long the node waits before it retries a transfer, in local µs. */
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
  /** The nodes that still have to send keys to this one. */
  readonly awaiting: readonly NodeId[];
  /** The keys that were sent but not yet acknowledged, by recipient. */
  readonly sending: Readonly<Record<NodeId, readonly string[]>>;
}

/** A new disk, which makes the node load its share of the data set at its first boot. */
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

/** Returns a node's share of the data set, with the initial values. */
function loaded(table: Table, id: NodeId): Keys {
  const mine: Record<string, Stored> = {};
  for (const [key, owner] of Object.entries(table))
    if (owner === id) mine[key] = { key, value: firstValue(key), version: 1, seen: {}, first: id };
  return mine;
}

export function isMember({ change, id }: NodeContext): boolean {
  return change.now.members.includes(id);
}

/** Returns whether the node still has keys to send or receive. */
export function isMoving({ awaiting, sending }: NodeContext): boolean {
  return awaiting.length > 0 || Object.keys(sending).length > 0;
}

/** Returns the node that still has to send a key, or null if the key isn't awaited. */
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

// Views

/** The keys that a new view moves away from a node, by recipient. */
type Leaving = Readonly<Record<NodeId, readonly string[]>>;

/** Adopts a view if it's newer, and sends away the keys that now belong elsewhere. */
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

// Transfers

/** Saves incoming keys and then acknowledges them. A newer local version wins. */
export function take(node: StorageNode, { change, keys, from }: Delivered<Transfer>): void {
  const leaving = isNewer(change, node.context.change) ? switchView(node, change) : null;
  const { epoch } = change.now;
  if (epoch !== node.context.change.now.epoch || !node.context.awaiting.includes(from)) {
    // This transfer is a late duplicate, so its sender can delete the keys.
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

/** Deletes the keys that their new owner has acknowledged. */
export function forget(node: StorageNode, { epoch, from }: Delivered<Received>): void {
  const { [from]: gone, ...sending } = node.context.sending;
  if (gone === undefined || epoch !== node.context.change.now.epoch) return;
  node.assign({ sending, keys: without(node.context.keys, gone) });
  node.persist();
  node.log("forgets", { keys: gone.length, to: from });
}

/** Answers a `Fetch` by resending the keys, or an empty transfer if none are left. */
export function sendAgain(node: StorageNode, fetch: Delivered<Fetch>): void {
  const { change, keys, sending } = node.context;
  if (fetch.change.now.epoch !== change.now.epoch) adopt(node, fetch);
  else node.reply(transfer(change, keys, sending[fetch.from] ?? []));
}

/** After a timeout, requests the missing keys and resends the unacknowledged ones. */
export function remind(node: StorageNode): void {
  const { change, keys, awaiting, sending } = node.context;
  node.send(awaiting, { type: "Fetch", change });
  for (const [to, which] of Object.entries(sending)) node.send(to, transfer(change, keys, which));
}

// Requests

/** Returns the reply that rejects a request, or null if the node can serve it. */
function rejectionFor(context: NodeContext, { op, key, epoch }: Get | Put): Answer | null {
  const { rules, change, config, id } = context;
  if (rules[SAME_VIEW] !== false) {
    if (epoch < change.now.epoch) return { type: "Moved", op, change };
    // The node hasn't learned of that view yet, or it has lost its disk.
    if (epoch > change.now.epoch || ownerOf(change, config, key) !== id)
      return { type: "Moving", op };
  }
  return rules[HANDOFF] !== false && awaitedFrom(context, key) !== null
    ? { type: "Moving", op }
    : null;
}

/** Rejects a request that can't be served yet. Returns whether it did. */
function rejectIfUnready(node: StorageNode, request: Get | Put): boolean {
  const rejection = rejectionFor(node.context, request);
  if (!rejection) return false;
  node.reply(rejection);
  node.log(rejection.type === "Moved" ? "old-view" : "still-moving");
  return true;
}

/** Handles a read. */
export function lookup(node: StorageNode, request: Get): void {
  if (rejectIfUnready(node, request)) return;
  const { op, key } = request;
  const stored = node.context.keys[key];
  if (stored) return node.reply({ type: "Hit", op, value: stored.value, version: stored.version });
  node.reply({ type: "Miss", op });
  node.log("has-none", { key });
}

/** Handles a write. A duplicate is acknowledged without being applied again. */
export function store(node: StorageNode, request: Delivered<Put>): void {
  if (rejectIfUnready(node, request)) return;
  const { op, key, value, from } = request;
  const { id, keys } = node.context;
  const before = keys[key];
  const last = before?.seen[from] ?? 0;
  // The client has moved on from this write, so it needs no reply.
  if (last > op) return;
  const version = (before?.version ?? 0) + (last === op ? 0 : 1);
  if (last < op) {
    const seen = { ...before?.seen, [from]: op };
    const stored: Stored = { key, value, version, seen, first: before?.first ?? id };
    node.assign({ keys: { ...keys, [key]: stored } });
  }
  node.reply({ type: "Done", op, version });
}
