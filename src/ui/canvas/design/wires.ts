/** Routes a design's links: a curve for each pair of bodies on a wire, and arcs between the replicas of a store. */
import type { Design, Wire } from "../../../sandbox/design/design.ts";
import { isStore } from "../../../sandbox/design/kinds.ts";
import type { NetworkFrame } from "../../../worker/messages/frame.ts";
import {
  boxesOverlap,
  centerOf,
  distanceToBox,
  grow,
  lengthOf,
  union,
  type Box,
  type Point,
} from "../geometry.ts";
import {
  isCut,
  pointOn,
  statesOf,
  toPolyline,
  type LinkPath,
  type LinkPaths,
  type Pair,
  type PairState,
} from "../link-paths.ts";
import type { Arrangement } from "./arranger.ts";
import type { Figure } from "./picture.ts";

/** A body or a rack. `solid` adds the name and outcomes below a body to its `box`. */
export interface End {
  readonly ids: readonly string[];
  readonly box: Box;
  readonly solid: Box;
  /** The length of the queue on its left, or 0. */
  readonly queueLength: number;
}

export interface DesignLink {
  /** The wire that it belongs to, or null if it's between replicas. */
  readonly wire: Wire | null;
  /** The path's pair is the first of `pairs`. */
  readonly path: LinkPath;
  /** The pairs of nodes that it stands for, with the caller as `a`. There are several if it ends at a rack. */
  readonly pairs: readonly Pair[];
}

type Curve = readonly [from: Point, control: Point, control2: Point, to: Point];

/** How far a wire's control points can move aside to get around a body, in px. */
const DETOURS = [0, -50, 50, -100, 100, -160, 160, -240, 240];
/** Two bodies face each other if there's at least this much space between them, in px. */
const FACING = 10;

export function linksOf(
  design: Design,
  figures: readonly Figure[],
  arrangement: Arrangement,
): DesignLink[] {
  const { turned, area, level } = arrangement;
  const all = figures.flatMap(({ ends }) => ends);
  const endsOf = (name: string): End[] =>
    figures.flatMap(({ component, ends }) => (component.name === name ? ends : []));
  const link = (wire: Wire | null, from: End, to: End, curves: readonly Curve[]): DesignLink => {
    const pairs = from.ids.flatMap((a) =>
      to.ids.map((b) => ({ key: `${a}-${b}`, a, b, there: true, back: true, client: false })),
    );
    const others = all.filter((end) => end !== from && end !== to);
    return { wire, pairs, path: clearest(pairs[0]!, curves, others, area) };
  };
  const wires = design.wires.flatMap((wire) =>
    endsOf(wire.from).flatMap((from) =>
      endsOf(wire.to).map((to) => link(wire, from, to, wireCurves(from, to, turned, level.scale))),
    ),
  );
  const replication = design.components
    .filter(({ kind }) => isStore(kind))
    .flatMap(({ name }) => {
      const axis = turned ? "x" : "y";
      const ends = endsOf(name).toSorted((a, b) => a.box[axis] - b.box[axis]);
      return ends.flatMap((from, i) =>
        ends.slice(i + 1).map((to, k) => link(null, from, to, [arc(from, to, k, arrangement)])),
      );
    });
  return [...wires, ...replication];
}

/** Returns the curves that a wire can take, best first. It leaves and arrives at right angles to the facing sides. */
function wireCurves(a: End, b: End, turned: boolean, scale: number): Curve[] {
  const [start, end] = [centerOf(a.box), centerOf(b.box)];
  const [left, right] = start.x <= end.x ? [a, b] : [b, a];
  const [upper, lower] = start.y <= end.y ? [a, b] : [b, a];
  const isBeside = right.box.x - left.box.x - left.box.width >= FACING * scale;
  const isBelow = lower.box.y - upper.solid.y - upper.solid.height >= FACING * scale;
  const vertical = turned ? isBelow || !isBeside : !isBeside;
  const portOf = (one: End): Point => {
    const { box, solid } = one;
    return vertical
      ? { x: centerOf(box).x, y: one === upper ? solid.y + solid.height + 2 : box.y - 2 }
      : { x: one === left ? box.x + box.width : box.x - 1, y: centerOf(box).y };
  };
  const [from, to] = [portOf(a), portOf(b)];
  return DETOURS.map((detour): Curve => {
    const [aside, lead] = [detour * scale, detour === 0 ? 0.5 : 0.22];
    const [dx, dy] = [(to.x - from.x) * lead, (to.y - from.y) * lead];
    // A wire levels off early, so that it runs along the callee's queue.
    const early = detour === 0 && dx > 0 ? Math.min(b.queueLength, dx) : 0;
    return vertical
      ? [from, { x: from.x + aside, y: from.y + dy }, { x: to.x + aside, y: to.y - dy }, to]
      : [
          from,
          { x: from.x + dx - early * 0.6, y: from.y + aside },
          { x: to.x - dx - early, y: to.y + aside },
          to,
        ];
  });
}

/** Returns the curve between two replicas. It's on the side where no wires arrive, and clears `skipped` replicas. */
function arc(
  a: End,
  b: End,
  skipped: number,
  { turned, area, level: { scale } }: Arrangement,
): Curve {
  if (turned && skipped === 0) return wireCurves(a, b, false, scale)[0]!;
  const [one, other] = [a.box, b.box];
  if (turned) {
    const bottom = Math.max(one.y + one.height, other.y + other.height);
    const y = Math.min(area.y + area.height + 4, bottom + (36 + 10 * skipped) * scale);
    const from = { x: one.x + one.width - 8 * scale, y: one.y + one.height - 6 * scale };
    const to = { x: other.x + 8 * scale, y: other.y + other.height - 6 * scale };
    return [from, { x: from.x + 10, y }, { x: to.x - 10, y }, to];
  }
  const x = Math.max(one.x + one.width, other.x + other.width) + (36 + 14 * skipped) * scale;
  const lean = skipped === 0 ? 8 * scale : 0;
  const from = { x: one.x + one.width, y: centerOf(one).y + lean };
  const to = { x: other.x + other.width, y: centerOf(other).y - lean };
  return [from, { x, y: from.y }, { x, y: to.y }, to];
}

/** Returns the first curve that passes behind the fewest bodies. */
function clearest(
  pair: Pair,
  curves: readonly Curve[],
  obstacles: readonly End[],
  area: Box,
): LinkPath {
  let best: { readonly path: LinkPath; readonly hits: number } | null = null;
  for (const curve of curves) {
    const [from, control, control2, to] = curve;
    const path = { pair, from, control, control2, to, bent: true, length: 1, anchor: 0.5 };
    const bounds = union(curve.map((point) => ({ ...point, width: 1, height: 1 })));
    const near = obstacles
      .map(({ solid }) => grow(solid, 6))
      .filter((box) => boxesOverlap(box, bounds));
    const points = Array.from({ length: 23 }, (_, i) => pointOn(path, (i + 1) / 24));
    const hits = near.filter((box) => points.some((at) => distanceToBox(at, box) === 0)).length;
    if (best && points.some((at) => distanceToBox(at, area) > 0)) continue;
    if (!best || hits < best.hits) best = { path, hits };
    if (hits === 0) break;
  }
  const { path } = best!;
  // Wires that cross do so in the middle, so a slanted one has its button and its marks off-center.
  const isSlanted =
    Math.min(Math.abs(path.to.x - path.from.x), Math.abs(path.to.y - path.from.y)) > 30;
  return {
    ...path,
    length: Math.max(1, lengthOf(toPolyline(path))),
    anchor: isSlanted ? 0.68 : 0.5,
  };
}

/** Lets the canvas find the path of any pair of nodes, including one that a link to a rack stands for. */
export function pathsOf(links: readonly DesignLink[]): LinkPaths {
  const byKey = new Map<string, LinkPath>();
  for (const { path, pairs } of links)
    for (const pair of pairs) byKey.set(pair.key, pair === path.pair ? path : { ...path, pair });
  return { get: (key) => byKey.get(key), listed: links.map(({ path }) => path) };
}

/** Returns the state of each link by its key. A link that stands for several pairs is cut only if they all are. */
export function linkStates(
  links: readonly DesignLink[],
  network: NetworkFrame,
): Map<string, PairState> {
  const states = statesOf(
    links.flatMap(({ pairs }) => pairs),
    network,
  );
  for (const { pairs, path } of links) {
    const cut = pairs.filter((pair) => isCut(pair, states.get(pair.key)));
    if (cut.length === 0 || cut.length === pairs.length) continue;
    states.set(path.pair.key, {
      ...states.get(cut[0]!.key)!,
      cutThere: false,
      cutBack: false,
      altered: `${cut.length} of ${pairs.length} cut`,
    });
  }
  return states;
}
