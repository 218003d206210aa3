/** Computes the pairs of linked nodes, the path between each pair on the canvas, and the state of each direction. */
import type { Conditions, NetworkFrame } from "../../worker/messages/frame.ts";
import type { Manifest } from "../../worker/messages/manifest.ts";
import {
  distance,
  distanceToBox,
  distanceToSegment,
  exitPoint,
  grow,
  isInside,
  lengthOf,
  placeBox,
  type Box,
  type Point,
} from "./geometry.ts";
import type { Layout, NodePosition } from "./layout.ts";

/** Two linked nodes. `a` comes before `b` in the lesson's node order. */
export interface Pair {
  /** The link's name, such as `n1-n2`, as used in scripts and on the link's accessible button. */
  readonly key: string;
  readonly a: string;
  readonly b: string;
  /** Which directions exist: `there` is from `a` to `b`, and `back` is from `b` to `a`. */
  readonly there: boolean;
  readonly back: boolean;
  readonly client: boolean;
  /** Whether the link is drawn only while it's in use or faulty. It's undefined unless the scenario has such links. */
  readonly spare?: boolean;
}

/** A quadratic curve from the edge of node `a` to the edge of node `b`. It's straight unless a third node is in the way. */
export interface LinkPath {
  readonly pair: Pair;
  readonly from: Point;
  readonly control: Point;
  /** A second control point, which makes the curve cubic. A design's wires and a column's links have one. */
  readonly control2?: Point;
  readonly to: Point;
  readonly bent: boolean;
  readonly length: number;
  /**
   * Where the link's icon and button go, as a fraction of its length. The spot is chosen to be away from other links.
   */
  readonly anchor: number;
  /** Whether the link is one of the many in a mesh that fade while nothing is wrong with them. */
  readonly faint?: boolean;
}

export interface PairState {
  readonly cutThere: boolean;
  readonly cutBack: boolean;
  /** Whether the cut directions are stalled, so that they delay messages instead of dropping them. */
  readonly stalled: boolean;
  readonly heldThere: boolean;
  readonly heldBack: boolean;
  /** Whether the two nodes are in different groups of the partition. */
  readonly partitioned: boolean;
  /** A summary of the conditions that the user has changed, such as `500ms, 20% loss`, or null if there are none. */
  readonly altered: string | null;
}

/** The paths of all links, by pair key. */
export interface LinkPaths {
  get(key: string): LinkPath | undefined;
  /** Every path. This is empty for a large cluster, whose paths are created on demand. */
  readonly listed: readonly LinkPath[];
}

/** With more links than this, only cut or changed links and the selected node's links are drawn. */
export const MANY_LINKS = 150;

interface Ends {
  readonly from: string;
  readonly to: string;
}

/**
 * Finds the links that the user has cut, reconfigured, or set to hold messages, and returns both directions of each. A
 * large cluster tracks only these links, because it has too many to list them all.
 */
export function changedDirections({ cut, held, conditions }: NetworkFrame): Ends[] {
  return [...cut, ...held, ...conditions].flatMap(({ from, to }) => [
    { from, to },
    { from: to, to: from },
  ]);
}

/**
 * Groups the lesson's one-way links by the pair of nodes that they connect.
 * @param touched The one-way links to use for a large cluster, whose manifest doesn't list its links.
 */
export function pairsOf(manifest: Manifest, touched: readonly Ends[] = []): Pair[] {
  const links = manifest.links === "all" ? touched : manifest.links;
  const order = new Map(manifest.nodes.map((node, i) => [node.id, i]));
  const clients = new Set(manifest.nodes.filter((n) => n.kind === "client").map((n) => n.id));
  const spare = manifest.spareLinks && new Set(manifest.spareLinks);
  const pairs = new Map<string, { -readonly [K in keyof Pair]: Pair[K] }>();
  for (const { from, to } of links) {
    const forward = (order.get(from) ?? 0) < (order.get(to) ?? 0);
    const [a, b] = forward ? [from, to] : [to, from];
    const key = `${a}-${b}`;
    const pair = pairs.get(key) ?? {
      key,
      a,
      b,
      there: false,
      back: false,
      client: clients.has(a) || clients.has(b),
      ...(spare && { spare: spare.has(key) }),
    };
    if (forward) pair.there = true;
    else pair.back = true;
    pairs.set(key, pair);
  }
  return [...pairs.values()];
}

/** Returns the paths for all pairs. Paths curve around other nodes only if there are few links. */
export function pathsOf(pairs: readonly Pair[], layout: Layout): LinkPaths {
  const paths = spread(pairs, layout);
  const byKey = new Map(paths.map((one) => [one.pair.key, one]));
  return { get: (key) => byKey.get(key), listed: paths };
}

/** The maximum number of cached paths for a large cluster. */
const MAX_CACHED_PATHS = 20_000;

/**
 * Returns a lookup that computes a large cluster's link paths on demand. In a key such as `n1-n2`, the two nodes must
 * be in the order in which the lesson lists them.
 */
export function largeClusterPaths(layout: Layout): LinkPaths {
  const made = new Map<string, LinkPath>();
  const order = new Map([...layout.positions.keys()].map((id, i) => [id, i]));
  const get = (key: string): LinkPath | undefined => {
    const known = made.get(key);
    if (known) return known;
    const [a = "", b = ""] = key.split("-");
    const from = layout.positions.get(a);
    const to = layout.positions.get(b);
    if (!from || !to || order.get(a)! >= order.get(b)!) return undefined;
    const pair = { key, a, b, there: true, back: true, client: from.client || to.client };
    const path = pathOf(pair, from, to, 0);
    if (made.size >= MAX_CACHED_PATHS) made.clear();
    made.set(key, path);
    return path;
  };
  return { get, listed: [] };
}

function spread(pairs: readonly Pair[], layout: Layout): readonly LinkPath[] {
  const positions = [...layout.positions.values()];
  const few = pairs.length <= MANY_LINKS;
  const straight: LinkPath[] = [];
  for (const pair of pairs) {
    const a = layout.positions.get(pair.a);
    const b = layout.positions.get(pair.b);
    if (!a || !b) continue;
    // A body's links into a field of dots fan out straight, because a way around the dots would be a wide detour.
    const fans = layout.dots && [a, b].some(({ anatomy }) => anatomy !== null);
    const bulge = () => (few && !fans ? bend(a, b, layout) : 0);
    straight.push(columnPathOf(pair, a, b, positions) ?? pathOf(pair, a, b, bulge()));
  }
  if (!few || straight.length > 120) return straight;
  const linked = new Set(
    pairs.flatMap(({ a, b, spare }) => (spare ? [] : [`${a}-${b}`, `${b}-${a}`])),
  );
  /**
   * Returns whether a link is one of a mesh's long links. In a mesh, its ends have at least two servers as common
   * neighbors, and it's long if one of those is closer to both ends.
   */
  const isShortcut = ({ pair }: LinkPath): boolean => {
    const [a, b] = [layout.positions.get(pair.a)!, layout.positions.get(pair.b)!];
    const shared = positions.filter(
      ({ id, client }) => !client && linked.has(`${a.id}-${id}`) && linked.has(`${b.id}-${id}`),
    );
    return (
      shared.length >= 2 &&
      shared.some((via) => Math.max(distance(a, via), distance(b, via)) < distance(a, b))
    );
  };
  return straight.map((one) => ({
    ...anchored(one, straight, positions),
    faint:
      one.pair.spare || (one.pair.client && one.pair.spare !== undefined)
        ? one.pair.spare
        : layout.circle !== null || one.faint === true || isShortcut(one),
  }));
}

function hasTapeBeside({ anatomy }: NodePosition): boolean {
  return anatomy?.slots.tapes !== undefined && anatomy.kind !== "broker";
}

/**
 * Returns a link that ends in the column of nodes that have tapes on their right, or null for any other link. All of
 * these links stay in the aisle on the column's left. Two nodes of the column are joined by a bracket, which is wider
 * for each node that it skips, and a node across the aisle is joined by an S-curve.
 */
function columnPathOf(
  pair: Pair,
  a: NodePosition,
  b: NodePosition,
  positions: readonly NodePosition[],
): LinkPath | null {
  const [inner, outer] = hasTapeBeside(a) ? [a, b] : [b, a];
  const column = positions.filter((node) => node.x === inner.x && hasTapeBeside(node));
  if (column.length < 2 || !column.includes(inner)) return null;
  const right = Math.min(...column.map(({ box }) => box.x));
  const across = positions.filter(({ footprint }) => footprint.x + footprint.width < right);
  const cubic = (from: Point, to: Point, x: number): LinkPath => {
    const [control, control2] = [from, to].map(({ y }) => ({ x, y })) as [Point, Point];
    const path = { pair, from, control, control2, to, bent: true, length: 0, anchor: 0.5 };
    return { ...path, length: lengthOf(toPolyline(path)) };
  };
  const left = Math.max(0, ...across.map(({ footprint }) => footprint.x + footprint.width));
  if (column.includes(outer)) {
    const skipped = column.filter(({ y }) => (y - a.y) * (y - b.y) < 0).length;
    const widest = 70 + 44 * (column.length - 2);
    // The curve goes three-quarters of the way to its control points.
    const reach = (70 + 44 * skipped) * Math.min(a.scale, (right - left) / 0.8 / widest);
    const port = ({ box, y }: NodePosition): Point => ({ x: box.x, y });
    return { ...cubic(port(a), port(b), right - reach), faint: skipped > 0 };
  }
  // With less detail, a user's speech bubble is on its right, where the curve would start.
  if (!across.includes(outer) || outer.anatomy?.detail !== "full") return null;
  const port = (node: NodePosition): Point => ({
    x: node.box.x + (node === outer ? node.box.width : 0),
    y: node.y,
  });
  return cubic(port(a), port(b), (left + right) / 2);
}

/** Returns where a link that heads toward `target` meets a node: through its queue, or else at its body's edge. */
function portOf(node: NodePosition, target: Point): Point {
  const { anatomy, solid } = node;
  if (!anatomy) return toward(node, target, Math.min(node.ring + GAP, distance(node, target) - 1));
  if (entersQueue(node, target)) return { x: node.box.x, y: node.y };
  // A person's name is part of the solid box, but a link that leaves sideways or upward starts at the picture.
  const side = exitPoint(node.box, node, target);
  const port = side.y < node.box.y + node.box.height * 0.8 ? side : exitPoint(solid, node, target);
  // A link that would run through the outcomes under the node starts below them.
  const outcomes = anatomy.slots.outcomes && placeBox(anatomy.slots.outcomes, node, node.scale);
  if (!outcomes || outcomes.y < node.box.y + node.box.height) return port;
  const share = (outcomes.y + outcomes.height - node.y) / (target.y - node.y);
  if (share <= 0 || share > 0.5) return port;
  const below = { x: node.x + (target.x - node.x) * share, y: outcomes.y + outcomes.height };
  return Math.abs(below.x - node.x) < outcomes.width / 2 ? below : port;
}

/** The gap between the end of a link and a node that is drawn as a dot, in pixels. */
const GAP = 4;

/** Returns whether a link that comes from a point reaches a node through its queue, which is on its left. */
function entersQueue({ anatomy, x, scale }: NodePosition, from: Point): boolean {
  return anatomy?.slots.queue !== undefined && from.x < x + anatomy.slots.queue.x * scale;
}

/** Returns a link that bends to run along the queue of one of its nodes, or null if it enters no queue. */
function queuePathOf(pair: Pair, a: NodePosition, b: NodePosition): LinkPath | null {
  const [sender, owner] = a.x < b.x ? [a, b] : [b, a];
  const start = sender.box.x + sender.box.width;
  if (!entersQueue(owner, { x: start, y: sender.y })) return null;
  const back = owner.x + owner.anatomy!.slots.queue!.x * owner.scale;
  const control = { x: start + (back - start) * 0.3, y: owner.y };
  const [from, to] = [portOf(a, control), portOf(b, control)];
  return { pair, from, control, to, bent: true, length: distance(from, to), anchor: 0.5 };
}

/** Returns a link whose middle is `bulge` pixels to the right of the line from `a` to `b`. */
export function pathOf(pair: Pair, a: NodePosition, b: NodePosition, bulge: number): LinkPath {
  const queued = bulge === 0 && queuePathOf(pair, a, b);
  if (queued) return queued;
  const control = controlOf(a, b, bulge);
  const straight = bulge === 0 && a.anatomy !== null;
  const from = portOf(a, straight ? portOf(b, a) : control);
  const to = portOf(b, straight ? a : control);
  return {
    pair,
    from,
    control: bulge === 0 ? { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 } : control,
    to,
    bent: bulge !== 0,
    length: Math.max(1, distance(from, to)),
    anchor: 0.5,
  };
}

/** Returns the control point of a quadratic curve whose middle is `bulge` pixels to the right of the line from `a` to `b`. */
export function controlOf(a: Point, b: Point, bulge: number): Point {
  const by = (2 * bulge) / Math.max(1, distance(a, b));
  return { x: (a.x + b.x) / 2 - (b.y - a.y) * by, y: (a.y + b.y) / 2 + (b.x - a.x) * by };
}

function toward(from: Point, to: Point, by: number): Point {
  const length = Math.max(1, distance(from, to));
  return {
    x: from.x + ((to.x - from.x) * by) / length,
    y: from.y + ((to.y - from.y) * by) / length,
  };
}

/** The curves to try, in order, as multiples of a node's size. */
const BENDS = [0, 0.4, -0.4, 0.8, -0.8, 1.25, -1.35, 1.8, -2, 2.6, -2.8, 3.6, -3.8];
/** How many of those a link tries in order to miss a bubble. A wider curve is worse than passing behind it. */
const GENTLE_BENDS = 7;

/**
 * Returns how far a link must curve, in pixels, to avoid passing through a third node. If a gentle curve is enough, it
 * also avoids every speech bubble and row of outcomes.
 */
export function bend(a: NodePosition, b: NodePosition, layout: Layout): number {
  const positions = [...layout.positions.values()];
  const bodies = positions.flatMap((other) => {
    if (other === a || other === b) return [];
    const emblem = other.anatomy?.slots.emblem;
    return [grow(other.solid, 5), ...(emblem ? [placeBox(emblem, other, other.scale)] : [])];
  });
  const speech = positions.flatMap((node) =>
    [node.anatomy?.slots.bubble, node.anatomy?.slots.outcomes].flatMap((slot) =>
      slot?.height ? [placeBox(slot, node, node.scale)] : [],
    ),
  );
  // A link into a queue has its own curve.
  const gentle = entersQueue(a, b) || entersQueue(b, a) ? [] : BENDS.slice(0, GENTLE_BENDS);
  return (
    bendAround(a, b, [...bodies, ...speech], gentle, layout) ??
    bendAround(a, b, bodies, BENDS, layout) ??
    0
  );
}

/** Returns the first of the curves that stays on the canvas and misses all the boxes, in pixels, or null if none does. */
function bendAround(
  a: NodePosition,
  b: NodePosition,
  boxes: readonly Box[],
  bends: readonly number[],
  { width, height }: Layout,
): number | null {
  const size = Math.max(a.r, b.r) * 1.2;
  const length = Math.max(1, distance(a, b));
  // Try curving up first, because a node's data is drawn below it. Longer links curve farther so that they don't
  // overlap shorter ones.
  const up = b.x >= a.x ? -1 : 1;
  for (const by of bends) {
    const bulge = up * by * (size + length * 0.035);
    const control = controlOf(a, b, bulge);
    const points = Array.from({ length: 23 }, (_, i) => curve(a, control, b, (i + 1) / 24));
    const free = points.every(
      (point) =>
        isInside(point, { x: 0, y: 0, width, height }) &&
        !boxes.some((box) => isInside(point, box)),
    );
    if (free) return bulge;
  }
  return null;
}

function curve(a: Point, control: Point, b: Point, t: number): Point {
  const u = 1 - t;
  return {
    x: u * u * a.x + 2 * u * t * control.x + t * t * b.x,
    y: u * u * a.y + 2 * u * t * control.y + t * t * b.y,
  };
}

/**
 * Returns a copy of the path with its icon position (`anchor`) moved to a spot that is clear of other links and nodes.
 */
function anchored(
  one: LinkPath,
  all: readonly LinkPath[],
  positions: readonly NodePosition[],
): LinkPath {
  let best = 0.5;
  let max = -1;
  for (const t of [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74]) {
    const here = pointOn(one, t);
    // Prefer the middle of the link, where users look first. Another position wins only if it has clearly more room.
    let room = 26 - Math.abs(t - 0.5) * 12;
    for (const other of all) {
      if (room <= max + 1) break;
      if (other !== one) room = Math.min(room, distanceToPath(here, other));
    }
    for (const position of positions) {
      room = Math.min(room, distanceToBox(here, position.footprint) * 1.5);
    }
    if (room > max + 1) [best, max] = [t, room];
  }
  return { ...one, anchor: best };
}

/** Returns the point at `t` on a path, where 0 is the edge of node `a` and 1 is the edge of node `b`. */
export function pointOn(path: LinkPath, t: number): Point {
  const [from, control, to] = toQuadratic(path, t);
  return curve(from, control, to, t);
}

/** Returns a quadratic curve that has the same point and direction at `t` as the path (de Casteljau's algorithm). */
function toQuadratic({ from, control, control2, to }: LinkPath, t: number): [Point, Point, Point] {
  if (!control2) return [from, control, to];
  const mix = (a: Point, b: Point) => ({ x: a.x + (b.x - a.x) * t, y: a.y + (b.y - a.y) * t });
  return [mix(from, control), mix(control, control2), mix(control2, to)];
}

/** Returns the path's direction at `t` as a unit vector that points from `a` toward `b`. */
export function headingOn(path: LinkPath, t: number): Point {
  const [from, control, to] = toQuadratic(path, t);
  const x = (1 - t) * (control.x - from.x) + t * (to.x - control.x);
  const y = (1 - t) * (control.y - from.y) + t * (to.y - control.y);
  const length = Math.hypot(x, y) || 1;
  return { x: x / length, y: y / length };
}

/** Approximates a path as a polyline. */
export function toPolyline(path: LinkPath): Point[] {
  if (!path.bent) return [path.from, path.to];
  return Array.from({ length: 11 }, (_, i) => pointOn(path, i / 10));
}

export function distanceToPath(p: Point, path: LinkPath): number {
  if (!path.bent) return distanceToSegment(p, path.from, path.to);
  const chain = toPolyline(path);
  let min = Infinity;
  for (let i = 1; i < chain.length; i++) {
    const a = chain[i - 1];
    const b = chain[i];
    if (a && b) min = Math.min(min, distanceToSegment(p, a, b));
  }
  return min;
}

/**
 * Finds the point on a path nearest to `p`. Returns its position `t`, from 0 at `a` to 1 at `b`, and its distance in
 * pixels.
 */
export function nearestOn(path: LinkPath, p: Point): { readonly t: number; readonly away: number } {
  const chain = toPolyline(path);
  let best = { t: 0, away: Infinity };
  for (let i = 1; i < chain.length; i++) {
    const a = chain[i - 1];
    const b = chain[i];
    if (!a || !b) continue;
    const dx = b.x - a.x;
    const dy = b.y - a.y;
    const square = dx * dx + dy * dy;
    const along = square === 0 ? 0 : ((p.x - a.x) * dx + (p.y - a.y) * dy) / square;
    const u = Math.max(0, Math.min(1, along));
    const away = Math.hypot(p.x - a.x - u * dx, p.y - a.y - u * dy);
    if (away < best.away) best = { t: (i - 1 + u) / (chain.length - 1), away };
  }
  return best;
}

/** Returns the state of each link, keyed by a name such as `n1-n2`. Links that work normally have no entry. */
export function statesOf(
  pairs: readonly Pair[],
  network: NetworkFrame,
  nameOf = (id: string) => id,
): Map<string, PairState> {
  const cut = new Set(network.cut.map((one) => `${one.from}>${one.to}`));
  const stalled = new Set(network.stalls?.directions.map((one) => `${one.from}>${one.to}`));
  const held = new Set(network.held.map((one) => `${one.from}>${one.to}`));
  const group = new Map<string, number>();
  network.partition?.forEach((ids, i) => ids.forEach((id) => group.set(id, i)));
  const changed = new Map<string, string>();
  for (const one of network.conditions)
    if (one.usual) changed.set(`${one.from}>${one.to}`, describeChanges(one, one.usual));
  const states = new Map<string, PairState>();
  for (const pair of pairs) {
    const there = `${pair.a}>${pair.b}`;
    const back = `${pair.b}>${pair.a}`;
    const inA = group.get(pair.a);
    const inB = group.get(pair.b);
    const state: PairState = {
      cutThere: cut.has(there),
      cutBack: cut.has(back),
      stalled:
        (stalled.has(there) || stalled.has(back)) &&
        [there, back].every((way) => stalled.has(way) || !cut.has(way)),
      heldThere: network.holdAll || held.has(there),
      heldBack: network.holdAll || held.has(back),
      partitioned: inA !== undefined && inB !== undefined && inA !== inB,
      altered: describeDirections(
        [nameOf(pair.b), changed.get(there)],
        [nameOf(pair.a), changed.get(back)],
      ),
    };
    const { cutThere, cutBack, heldThere, heldBack, altered } = state;
    if (cutThere || cutBack || heldThere || heldBack || altered !== null)
      states.set(pair.key, state);
  }
  return states;
}

/** Describes how a one-way link's network conditions differ from the lesson's defaults, such as `500ms, 20% loss`. */
function describeChanges(current: Conditions, usual: Conditions): string {
  const parts: string[] = [];
  if (current.latency !== usual.latency) parts.push(current.latency.replace("..", "–"));
  if (current.loss !== usual.loss) parts.push(`${Math.round(current.loss * 100)}% loss`);
  if (current.duplication !== usual.duplication)
    parts.push(`${Math.round(current.duplication * 100)}% duplicated`);
  if (current.order !== usual.order) parts.push(current.order === "fifo" ? "FIFO" : "unordered");
  return parts.join(", ");
}

/** Describes the changes toward each end of a link, given as its name and its changes, such as `to B: 500ms`. */
function describeDirections(...ends: (readonly [string, string | undefined])[]): string | null {
  if (ends[0]![1] === ends[1]![1]) return ends[0]![1] ?? null;
  return ends
    .flatMap(([name, text]) => (text === undefined ? [] : `to ${name}: ${text}`))
    .join("; ");
}

/** Returns whether every existing direction between the two nodes is cut. */
export function isCut(pair: Pair, state: PairState | undefined): boolean {
  if (!state) return false;
  return (!pair.there || state.cutThere) && (!pair.back || state.cutBack);
}

/** Returns a link's name in scripts: `n1-n2`, or `n1>n2` if it has only one direction. */
export function scriptName(pair: Pair): string {
  if (pair.there && pair.back) return pair.key;
  return pair.there ? `${pair.a}>${pair.b}` : `${pair.b}>${pair.a}`;
}
