/**
 * Positions and sizes the nodes. A lesson gives their positions as fractions of the canvas. Their size depends on the
 * free space, so that names are readable in a lecture hall and still fit on a phone.
 */
import { quadtree, type Quadtree } from "d3";
import { isLargeCluster, type Manifest } from "../../worker/messages/manifest.ts";
import type { Box, Point } from "./geometry.ts";
import type { Insets } from "./scene.ts";

/** A node's position and size on the canvas, in CSS pixels before zooming. */
export interface NodePosition extends Point {
  readonly id: string;
  /** The body's radius. */
  readonly r: number;
  /** The timer ring's radius; links and messages end here. */
  readonly ring: number;
  readonly client: boolean;
}

export interface Layout {
  readonly width: number;
  readonly height: number;
  readonly insets: Insets;
  /** The radius of a server's body. Every other size on the canvas is derived from it. */
  readonly r: number;
  /** Whether this is a large cluster, whose nodes are drawn as plain dots. */
  readonly largeCluster: boolean;
  readonly positions: ReadonlyMap<string, NodePosition>;
}

const RING = 1.22;
const CLIENT = 0.66;
const MIN_RADIUS = 7;
/** The minimum radius in a large cluster, whose nodes have no text. */
const MIN_COMPACT_RADIUS = 2.5;
const NO_INSETS: Insets = { top: 0, bottom: 0 };

interface Area {
  readonly width: number;
  readonly height: number;
  readonly insets: Insets;
}

/** Lays out the nodes on a canvas of the given size, in CSS pixels. */
export function layOut(
  nodeInfos: Manifest["nodes"],
  width: number,
  height: number,
  presenter: boolean,
  insets: Insets = NO_INSETS,
  exact = false,
): Layout {
  const preferred =
    Math.max(16, Math.min(width * 0.03 + 16, height * 0.09)) * (presenter ? 1.5 : 1);
  const area = { width, height, insets };
  const fill = !exact && (presenter || width < 560);
  // Binary search for the largest node radius that fits. A larger radius needs wider margins, which in turn leave less
  // room for the nodes.
  const largeCluster = isLargeCluster(nodeInfos);
  const smallest = largeCluster ? MIN_COMPACT_RADIUS : MIN_RADIUS;
  let low = smallest;
  let high = Math.max(smallest, Math.min(preferred, presenter ? Math.max(110, height * 0.1) : 74));
  for (let round = 0; round < 12; round++) {
    const middle = round === 0 ? high : (low + high) / 2;
    if (maxRadius(nodeInfos, computePoints(nodeInfos, area, middle, fill), largeCluster) >= middle)
      low = middle;
    else high = middle;
  }
  const r = low;
  const points = computePoints(nodeInfos, area, r, fill);
  const positions = new Map<string, NodePosition>();
  nodeInfos.forEach((info, i) => {
    const point = points[i];
    if (!point) return;
    const client = info.kind === "client";
    const own = client ? r * CLIENT : r;
    positions.set(info.id, {
      id: info.id,
      // Rounding would make the rows of a large cluster look uneven.
      x: largeCluster ? point.x : Math.round(point.x),
      y: largeCluster ? point.y : Math.round(point.y),
      r: own,
      ring: client ? own * 1.08 : own * RING,
      client,
    });
  });
  return { width, height, insets, r, largeCluster, positions };
}

/**
 * Returns the largest node radius at which the nodes don't crowd each other. It allows for the data and caption below
 * each node.
 */
function maxRadius(
  nodeInfos: Manifest["nodes"],
  points: readonly Point[],
  largeCluster: boolean,
): number {
  let room = Infinity;
  if (largeCluster) return minDistance(points) / 2.6;
  for (let i = 0; i < points.length; i++) {
    for (let j = i + 1; j < points.length; j++) {
      const a = points[i];
      const b = points[j];
      if (!a || !b) continue;
      const upper = a.y <= b.y ? nodeInfos[i] : nodeInfos[j];
      const clients =
        Number(nodeInfos[i]?.kind === "client") + Number(nodeInfos[j]?.kind === "client");
      const wide = [3, 2.5, 2][clients] ?? 3;
      // Require extra vertical distance, because the upper node's data cells and caption are drawn below it.
      const high = upper?.kind === "client" ? 2.6 - 0.4 * clients : 3.8 - 0.6 * clients;
      room = Math.min(room, Math.max(Math.abs(a.x - b.x) / wide, Math.abs(a.y - b.y) / high));
    }
  }
  return room;
}

/** Returns the distance between the closest pair of points. */
function minDistance(points: readonly Point[]): number {
  const tree = quadtree<Point>(
    [],
    ({ x }) => x,
    ({ y }) => y,
  );
  let min = Infinity;
  for (const point of points) {
    const near = tree.find(point.x, point.y);
    if (near) min = Math.min(min, Math.hypot(near.x - point.x, near.y - point.y));
    tree.add(point);
  }
  return min;
}

function computePoints(
  nodeInfos: Manifest["nodes"],
  { width, height, insets }: Area,
  r: number,
  fill: boolean,
): Point[] {
  // When the nodes fill a wide canvas, leave room for the captions of the outermost ones.
  const roomy = fill && width >= 560;
  const side = Math.max(roomy ? 56 : 0, r * RING + Math.max(8, r * 0.35));
  const top = insets.top + r * RING + Math.max(10, r * 0.5);
  const bottom = insets.bottom + r * RING + Math.max(roomy ? 35 : 26, r * 1.15);
  const xs = fit(
    nodeInfos.map((info) => info.place.x * width),
    side,
    width - side,
    fill,
  );
  const ys = fit(
    nodeInfos.map((info) => info.place.y * height),
    top,
    height - bottom,
    fill,
  );
  return nodeInfos.map((_, i) => ({ x: xs[i] ?? 0, y: ys[i] ?? 0 }));
}

/** Scales coordinates linearly so that they lie between `low` and `high`. With `fill`, they span that whole range. */
function fit(values: readonly number[], low: number, high: number, fill: boolean): number[] {
  if (high <= low) return values.map(() => (low + high) / 2);
  const min = Math.min(...values);
  const max = Math.max(...values);
  if (max - min < 1) return values.map((value) => Math.max(low, Math.min(high, value)));
  const from = fill ? low : Math.max(low, min);
  const to = fill ? high : Math.min(high, max);
  return values.map((value) => from + ((value - min) / (max - min)) * (to - from));
}

/** Caches a quadtree of node positions for each layout. */
const trees = new WeakMap<Layout, Quadtree<NodePosition>>();

/** Returns the nodes within `half` pixels of a point, both horizontally and vertically. */
export function nodesNear(layout: Layout, { x, y }: Point, half: number): NodePosition[] {
  let tree = trees.get(layout);
  if (!tree) {
    const positions = [...layout.positions.values()];
    tree = quadtree(
      positions,
      (position) => position.x,
      (position) => position.y,
    );
    trees.set(layout, tree);
  }
  const found: NodePosition[] = [];
  tree.visit((node, left, top, right, bottom) => {
    if (left > x + half || right < x - half || top > y + half || bottom < y - half) return true;
    if (node.length === undefined)
      for (let leaf: typeof node | undefined = node; leaf; leaf = leaf.next)
        if (Math.abs(leaf.data.x - x) <= half && Math.abs(leaf.data.y - y) <= half)
          found.push(leaf.data);
    return false;
  });
  return found;
}

/**
 * Returns the height of a node's annotation (a label such as `stale`) and its distance above the node's ring, in
 * pixels.
 */
export function annotationSize({ r, client }: NodePosition): {
  readonly gap: number;
  readonly height: number;
} {
  return { gap: 3, height: 1.6 * Math.max(10.5, r * (client ? 0.42 : 0.28)) };
}

/** Returns the bounding box of everything drawn for a node, which is the area to repaint when the node changes. */
export function repaintBox(position: NodePosition, largeCluster = false): Box {
  if (largeCluster) {
    const all = position.ring + 6;
    return { x: position.x - all, y: position.y - all, width: all * 2, height: all * 2 };
  }
  const half = Math.max(position.r * 2.9, 74);
  const annotation = annotationSize(position);
  // Add one pixel for the label's border.
  const top =
    position.ring + Math.max(position.r * 0.6 + 10, annotation.gap + annotation.height + 1);
  const bottom = position.ring + Math.max(position.r * 1.35, 40);
  return { x: position.x - half, y: position.y - top, width: half * 2, height: top + bottom };
}

/** The decorations that take up space around a node. */
export interface Decorations {
  readonly cells: number;
  readonly caption: boolean;
  readonly isLeader: boolean;
}

/**
 * Returns the box that message labels should avoid: the node, the crown on a leader, and the data and caption below.
 */
export function occupiedBox(position: NodePosition, decorations: Decorations): Box {
  const { r, ring } = position;
  const wide = Math.max(
    ring,
    decorations.caption ? Math.max(r * 1.6, 40) : 0,
    Math.min(r * 1.8, decorations.cells * Math.max(r * 0.27, 8)),
  );
  const top = ring + (decorations.isLeader ? r * 0.42 : 0);
  const under =
    (decorations.cells > 0 ? Math.max(r * 0.68, 18) : 0) +
    (decorations.caption ? Math.max(r * 0.45, 16) : 0);
  return { x: position.x - wide, y: position.y - top, width: wide * 2, height: top + ring + under };
}
