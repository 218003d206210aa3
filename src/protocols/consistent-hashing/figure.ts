/** The hash ring as it is now: who answers for which arc and which key, and what the last change of members moves. */
import {
  clockwiseFrom,
  fingerprint,
  numeral,
  ownerAt,
  plural,
  createRing,
  virtualNodes,
  type Figure,
  type HashRing,
  type NodeId,
  type RingOwnership,
  type Ring,
  type RingKey,
  type RingPoint,
  type Table,
  type TraceEventType,
  type VisualMetric,
  type World,
} from "#sdk";
import type { Change, View } from "./messages.ts";
import type { NodeContext } from "./node-state.ts";
import { keysUpTo, PLACEMENT_NAMES, samePlacement, tableOf } from "./placement.ts";
import { colorOf } from "./view.ts";
import { changeIn, keysIn } from "./selectors.ts";

interface FigureState {
  /** The last event that may have changed the picture. */
  readonly event: number;
  /** The key that a client asked for last. */
  readonly asked: string | null;
}

const CHANGES: ReadonlySet<TraceEventType> = new Set([
  "persist",
  "crash",
  "restart",
  "call",
  "return",
]);

/** @param draw what is drawn; `asked`: the key that a client waits for, or else the one that was asked for last */
function figure(
  id: string,
  draw: (world: World, requestedKey: string | null) => Figure,
): VisualMetric<FigureState> {
  return {
    id,
    current: true,
    start: () => ({ event: 0, asked: null }),
    observe(state, { events }) {
      const last = events.findLast(({ type }) => CHANGES.has(type));
      if (!last) return state;
      const call = events.find(({ type }) => type === "call");
      const requestedKey = call?.type === "call" ? (call.data.operation.key ?? null) : state.asked;
      return { event: last.id, asked: requestedKey };
    },
    read: () => [],
    figure: ({ asked }, world) => (changeIn(world) ? draw(world, awaited(world) ?? asked) : null),
  };
}

/** The key that a client waits for. */
function awaited({ nodes }: World): string | null {
  const keys = nodes.flatMap(({ calls }) => calls.flatMap(({ operation }) => operation.key ?? []));
  return keys.at(-1) ?? null;
}

export const ring = figure("ring", (world, requestedKey) => drawn(world, requestedKey, 1));
/** The same ring, with the nodes on which a store with three copies would keep a key. The protocol itself keeps one. */
export const copies = figure("copies", (world, requestedKey) => drawn(world, requestedKey, 3));

/** A row of keys for each node, coloured by where they were before the last change of members. */
export const keysByNode = figure("shelves", (world): Table => {
  const { now, before } = changeIn(world);
  const first = tableOf(before ?? now, keysIn(world));
  const { keys, nodes, sum } = drawn(world, null, 1);
  return {
    type: "table",
    title: "Which node has which keys",
    rows: nodes.map(({ id }) => ({
      label: now.placement === "mod" ? `${id}, remainder ${now.members.indexOf(id)}` : id,
      cells: keys
        .filter(({ node }) => node === id)
        .map((key) => ({
          text: key.id,
          epoch: colorOf(first[key.id]!),
          ...(key.open ? { state: "open" as const } : {}),
        })),
    })),
    below: sum ? `${sum.value} ${sum.text}` : `${keys.length} keys`,
  };
});

function drawn(world: World, requestedKey: string | null, copies: number): Ring {
  const change = changeIn(world);
  const members = [...new Set([...(change.before?.members ?? []), ...change.now.members])];
  const keys = keysOf(world, change, copies);
  const isDown = (id: NodeId): boolean => world.node(id).status === "crashed";
  const sum = copies > 1 ? copiesOf(requestedKey, copies) : sumOf(keys, isDown);
  return {
    type: "ring",
    title: `${PLACEMENT_NAMES[change.now.placement]}: which node has which key`,
    nodes: members.map((node) => ({
      id: node,
      epoch: colorOf(node),
      keys: keys.filter((key) => key.node === node && (!key.open || isDown(node))).length,
      ...(isDown(node)
        ? { state: "down" as const }
        : change.now.members.includes(node)
          ? {}
          : { state: "gone" as const }),
    })),
    points: pointsOf(world, change),
    keys,
    ...(sum ? { sum } : {}),
    ...(requestedKey === null ? {} : { key: requestedKey }),
  };
}

// ── Who answers ───────────────────────────────────────────────────────────────────────────────────────────────

/**
 * Who answers for what belongs to one node by the view before and to another by the newest: the old one until it hears of that
 * view, the new one once it has received the keys, and nobody in between.
 */
function currentOwner(world: World, epoch: number, before: NodeId, now: NodeId): RingOwnership {
  const viewOf = (id: NodeId) => world.node(id).disk as Partial<NodeContext>;
  const epochAt = (id: NodeId): number => viewOf(id).change?.now.epoch ?? 0;
  const node = epochAt(before) < epoch ? before : now;
  const comes =
    node !== before && (epochAt(now) < epoch || viewOf(now).awaiting?.includes(before) === true);
  return comes || world.node(node).status === "crashed" ? { node, open: true } : { node };
}

// ── Places ────────────────────────────────────────────────────────────────────────────────────────────────────

const CIRCLE = 2 ** 32;
const ringPosition = (hash: number): number => (hash >>> 0) / CIRCLE;
/** Places are told in hundredths of the circle. */
const toPercent = (at: number): number => Math.floor(100 * at);

/** The ring of a view; null where nodes have no places. */
function ringIn({ placement, members, virtual }: View): HashRing | null {
  return placement === "ring" || placement === "bounded"
    ? virtualNodes(members, virtual, fingerprint)
    : null;
}

function pointsOf(world: World, { before, now }: Change): readonly RingPoint[] {
  const after = ringIn(now);
  if (!after) return [];
  const first = (before && samePlacement(before, now) ? ringIn(before) : null) ?? after;
  return createRing([...first, ...after]).map(({ at, node }) => ({
    at: ringPosition(at),
    node,
    arc: currentOwner(world, now.epoch, ownerAt(first, at), ownerAt(after, at)),
  }));
}

// ── Keys ──────────────────────────────────────────────────────────────────────────────────────────────────────

function keysOf(world: World, { before, now }: Change, copies: number): readonly RingKey[] {
  const count = keysIn(world);
  const after = tableOf(now, count);
  const first = before ? tableOf(before, count) : after;
  const hashRing = ringIn(now);
  return keysUpTo(count).map((id) => {
    const hash = fingerprint(id);
    const [was, is] = [first[id]!, after[id]!];
    const owned = currentOwner(world, now.epoch, was, is);
    const next =
      copies > 1 && hashRing ? [...clockwiseFrom(hashRing, hash)].slice(0, copies) : [is];
    return {
      id,
      at: ringPosition(hash),
      ...owned,
      ...(owned.node === was ? {} : { moved: true }),
      to: next,
      why: `${describePlacement(id, now, is, hashRing, next)} ${describeChange(owned, was, is)}`.trim(),
    };
  });
}

/** By which rule a key belongs where it does. */
function describePlacement(
  key: string,
  { placement, members }: View,
  node: NodeId,
  hashRing: HashRing | null,
  copies: readonly NodeId[],
): string {
  const hash = fingerprint(key) >>> 0;
  if (hashRing) {
    const at = `${key} is at ${toPercent(ringPosition(hash))}.`;
    if (copies.length > 1)
      return `${at} The first ${copies.length} nodes clockwise are ${copies.join(", ")}.`;
    const own = hashRing.filter((point) => point.node === node);
    const { at: next } = own.find((point) => point.at >= hash) ?? own[0]!;
    const which =
      placement === "bounded" ? "first node clockwise with room" : "first node clockwise";
    return `${at} The ${which} is ${node}, at ${toPercent(ringPosition(next))}.`;
  }
  if (placement !== "mod") return `By ${PLACEMENT_NAMES[placement]}, ${key} belongs to ${node}.`;
  const { length } = members;
  return `The hash of ${key} is ${numeral(hash)}. Divided by ${length}, it leaves ${hash % length}: that is ${node}.`;
}

/** What the last change means for it. */
function describeChange({ node, open }: RingOwnership, was: NodeId, is: NodeId): string {
  if (was !== is && node === was) return `${was} still has the key.`;
  if (was !== is) return open ? `The key is on its way there from ${was}.` : `It was at ${was}.`;
  return open ? `${node} is down, so nobody can read it.` : "";
}

// ── The number in the middle ──────────────────────────────────────────────────────────────────────────────────

function sumOf(keys: readonly RingKey[], isDown: (id: NodeId) => boolean): Ring["sum"] {
  const count = (which: (key: RingKey) => boolean): number => keys.filter(which).length;
  const lost = count(({ open, node }) => open === true && isDown(node));
  const moving = count(({ open, node }) => open === true && !isDown(node));
  const moved = count((key) => key.moved === true);
  const of = `of ${keys.length} keys`;
  if (lost > 0) return { value: String(lost), text: `${of} cannot be read` };
  if (moved === 0) return undefined;
  return {
    value: String(moved),
    text: `${of} ${moving > 0 ? plural(moved, "is moving", "are moving") : plural(moved, "has moved", "have moved")}`,
  };
}

function copiesOf(key: string | null, copies: number): Ring["sum"] {
  return key === null ? undefined : { value: String(copies), text: `copies of ${key}` };
}
