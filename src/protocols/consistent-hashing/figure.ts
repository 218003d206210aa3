/** The hash ring on the canvas: who owns each arc and key, and which keys the latest membership change moves. */
import {
  clockwiseFrom,
  fingerprint,
  numeral,
  ownerAt,
  plural,
  createRing,
  virtualNodes,
  type HashRing,
  type NodeId,
  type RingOwnership,
  type Ring,
  type RingKey,
  type RingPoint,
  type TraceEvent,
  type VisualMetric,
  type World,
} from "#sdk";
import type { Change, HashingMessage, View } from "./messages.ts";
import type { NodeContext } from "./state.ts";
import { keysUpTo, PLACEMENT_NAMES, samePlacement, tableOf } from "./placement.ts";
import { emblemOf, isMenu } from "./values.ts";
import { colorOf } from "./view.ts";
import { changeIn, keysIn, nodesIn } from "./selectors.ts";

interface FigureState {
  /** The last event that may have changed the picture. */
  readonly event: number;
  /** The key that a client requested last. */
  readonly asked: string | null;
}

function changesPicture(event: TraceEvent): boolean {
  if (event.type === "send") return event.data.message.type === "Transfer";
  return ["persist", "crash", "restart", "call", "return"].includes(event.type);
}

export const ring: VisualMetric<FigureState> = {
  id: "ring",
  current: true,
  start: () => ({ event: 0, asked: null }),
  observe(state, { events }) {
    const last = events.findLast(changesPicture);
    if (!last) return state;
    const call = events.find(({ type }) => type === "call");
    const asked = call?.type === "call" ? (call.data.operation.key ?? null) : state.asked;
    return { event: last.id, asked };
  },
  read: () => [],
  figure: ({ asked }, world) =>
    changeIn(world) ? ringOf(world, awaited(world) ?? asked, 1) : null,
};

/** Returns the key that a client is waiting for. */
export function awaited({ nodes }: World): string | null {
  const keys = nodes.flatMap(({ calls }) => calls.flatMap(({ operation }) => operation.key ?? []));
  return keys.at(-1) ?? null;
}

/** Returns the ring, with a lookup of the key `asked` that stops at this many nodes. */
export function ringOf(world: World, asked: string | null, copies: number): Ring {
  const change = changeIn(world);
  const { before, now } = change;
  const keys = keysOf(world, change);
  const lookup = keys.some(({ id }) => id === asked) ? lookUp(world, asked!, copies) : null;
  const joining = now.members.find(
    (id) => before && !before.members.includes(id) && epochAt(world, id) < now.epoch,
  );
  const size = {
    title: plural(keys.length, "{n} key", "{n} keys"),
    text: joining
      ? `${joining} is joining`
      : plural(now.members.length, "{n} server", "{n} servers"),
  };
  return {
    type: "ring",
    nodes: nodesIn(world).map(({ spec: { id } }) => ({
      id,
      epoch: colorOf(id),
      ...seatOf(id, now),
      ...(!now.members.includes(id) && { spare: true }),
    })),
    points: pointsOf(world, change),
    keys,
    headline: (copies > 1 ? null : summarize(world, keys)) ?? lookup?.headline ?? size,
    ...(lookup && { lookup: { key: asked!, stops: lookup.stops } }),
  };
}

/** Returns a node's only position on the ring, or its number if the placement numbers the nodes. */
function seatOf(id: NodeId, view: View): { at?: number; label?: string } {
  const points = ringIn({ ...view, members: [id] });
  if (points?.length === 1)
    return { at: ringPosition(points[0]!.at), label: String(toPercent(points[0]!.at)) };
  const numbered = view.placement === "mod" || view.placement === "jump";
  return numbered && view.members.includes(id) ? { label: String(view.members.indexOf(id)) } : {};
}

/** Returns the epoch of the latest view that a node has saved. */
const epochAt = (world: World, id: NodeId): number =>
  (world.node(id).disk as Partial<NodeContext>).change?.now.epoch ?? 0;

/**
 * Returns who serves a key or an arc that moves from `before` to `now`. The old owner serves it until it learns of the new
 * view, the new owner serves it once it has received the keys, and no one serves it in between.
 */
function currentOwner(world: World, epoch: number, before: NodeId, now: NodeId): RingOwnership {
  const viewOf = (id: NodeId) => world.node(id).disk as Partial<NodeContext>;
  const node = epochAt(world, before) < epoch ? before : now;
  const comes =
    node !== before &&
    (epochAt(world, now) < epoch || viewOf(now).awaiting?.includes(before) === true);
  return comes || world.node(node).status === "crashed" ? { node, open: true } : { node };
}

const CIRCLE = 0x1_0000_0000;
export const ringPosition = (hash: number): number => (hash >>> 0) / CIRCLE;
/** Returns a hash's position as learners see it, from 0 to 99. */
const toPercent = (hash: number): number => Math.floor(100 * ringPosition(hash));

/** Returns a view's ring, or null if its placement doesn't use one. */
export function ringIn({ placement, members, virtual }: View): HashRing | null {
  return placement === "ring" || placement === "bounded"
    ? virtualNodes(members, virtual, fingerprint)
    : null;
}

function pointsOf(world: World, { before, now }: Change): readonly RingPoint[] {
  const after = ringIn(now);
  if (!after) return [];
  const first = (before && samePlacement(before, now) ? ringIn(before) : null) ?? after;
  return createRing([...first, ...after]).map(({ at }) => ({
    at: ringPosition(at),
    arc: currentOwner(world, now.epoch, ownerAt(first, at), ownerAt(after, at)),
  }));
}

function keysOf(world: World, { before, now }: Change): readonly RingKey[] {
  const count = keysIn(world);
  const after = tableOf(now, count);
  const first = before ? tableOf(before, count) : after;
  const carriers = new Map<string, number>();
  for (const packet of world.packets.values()) {
    const { id } = packet;
    const message = packet.message as HashingMessage;
    if (message.type === "Transfer") for (const { key } of message.keys) carriers.set(key, id);
  }
  return keysUpTo(count).map((id) => {
    const [was, is] = [first[id]!, after[id]!];
    const owned = currentOwner(world, now.epoch, was, is);
    const carrier = carriers.get(id);
    const emblem = isMenu(count) && emblemOf(id);
    return {
      id,
      label: id,
      ...(emblem && { emblem }),
      at: ringPosition(fingerprint(id)),
      ...owned,
      ...(owned.node !== was && { moved: true }),
      ...(carrier !== undefined && { carrier }),
      why: `${describePlacement(id, now, is)} ${describeChange(owned, was, is)}`.trim(),
    };
  });
}

/** Returns the positions that store a key, and a headline that names their nodes. */
function lookUp(world: World, key: string, copies: number) {
  const { now } = changeIn(world);
  const hash = fingerprint(key) >>> 0;
  const hashRing = ringIn(now);
  const owner = tableOf(now, keysIn(world))[key]!;
  const title = `${key} → ${owner}`;
  if (!hashRing) {
    const text =
      now.placement === "mod"
        ? `remainder ${hash % now.members.length}`
        : PLACEMENT_NAMES[now.placement];
    return { stops: [], headline: { title, text } };
  }
  const nodes = copies > 1 ? [...clockwiseFrom(hashRing, hash)].slice(0, copies) : [owner];
  return {
    stops: nodes.map((node) => {
      const own = hashRing.filter((point) => point.node === node);
      return ringPosition((own.find(({ at }) => at >= hash) ?? own[0]!).at);
    }),
    headline:
      nodes.length > 1
        ? { title: nodes.join(", "), text: `would hold ${key}` }
        : { title, text: `position ${toPercent(hash)}` },
  };
}

/** Explains why a key belongs to its node. */
function describePlacement(key: string, { placement, members }: View, node: NodeId): string {
  const hash = fingerprint(key) >>> 0;
  const { length } = members;
  if (placement === "mod")
    return `${key} hashes to ${numeral(hash)}, and that mod ${length} is ${hash % length}, so it belongs to ${node}.`;
  if (placement !== "ring" && placement !== "bounded")
    return `Under ${PLACEMENT_NAMES[placement]}, ${key} belongs to ${node}.`;
  const room = placement === "bounded" ? " with room" : "";
  return `${key} is at ${toPercent(hash)}. The first server clockwise${room} is ${node}.`;
}

/** Explains what the latest change or a crash means for a key. */
function describeChange({ node, open }: RingOwnership, was: NodeId, is: NodeId): string {
  if (was !== is && node === was) return `${was} still has it.`;
  if (was !== is) return open ? `It’s coming from ${was}.` : `It came from ${was}.`;
  return open ? `${node} is down, so the key is unavailable.` : "";
}

/** Counts the keys on crashed nodes, or else those that the latest change moves. Returns null if there are none. */
function summarize(world: World, keys: readonly RingKey[]): Ring["headline"] | null {
  const open = keys.filter((key) => key.open);
  const down = open.filter(({ node }) => world.node(node).status === "crashed").length;
  const moved = keys.filter((key) => key.moved).length;
  if (down > 0)
    return { title: `${down} of ${keys.length}`, text: "keys offline", severity: "bad" };
  if (moved === 0) return null;
  // Naming the only receiver makes it clear that the count covers just the latest change.
  const receivers = [...new Set(keys.flatMap((key) => (key.moved ? [key.node] : [])))];
  const done = receivers.length === 1 ? `moved to ${receivers[0]}` : "keys moved";
  return {
    title: `${moved} of ${keys.length}`,
    text: open.length > 0 ? "keys moving" : done,
    severity: moved > keys.length / 2 ? "bad" : "good",
  };
}
