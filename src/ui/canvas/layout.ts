/**
 * Positions and sizes the nodes. A lesson's positions are hints. The layout tries the most generous way to draw the
 * nodes first, and settles for less detail only when their footprints can't be pulled apart.
 */
import { isLargeCluster, type NodeInfo } from "../../worker/messages/manifest.ts";
import { fitInto, packRows, separate, type Item } from "./arrange.ts";
import {
  boxAround,
  boxesOverlap,
  distance,
  grow,
  placeBox,
  pointOnCircle,
  type Box,
  type Circle,
  type Point,
} from "./geometry.ts";
import { anatomyOf, type Anatomy, type Detail } from "./kit/anatomy.ts";
import type { drawNode } from "./kit/draw-node.ts";
import type { Insets } from "./scene.ts";

/** A node's position and size on the canvas, in CSS pixels before zooming. */
export interface NodePosition extends Point {
  readonly id: string;
  /** Half of the body's shorter side, or the radius of a dot. */
  readonly r: number;
  /** Half of the body's longer side. */
  readonly ring: number;
  /** The body, which is what the pointer hits. */
  readonly box: Box;
  /** The box at whose edge links end. */
  readonly solid: Box;
  /** The box that contains everything that the node can draw. No two footprints overlap. */
  readonly footprint: Box;
  /** Where the node's parts go, or null if it's drawn as a dot. */
  readonly anatomy: Anatomy | null;
  readonly scale: number;
  readonly client: boolean;
  /** Which person a user looks like. */
  readonly look: number;
  /** Replaces the usual way to draw the node. */
  readonly draw?: typeof drawNode;
}

export interface Layout {
  readonly width: number;
  readonly height: number;
  readonly insets: Insets;
  /** The radius of a typical body. The sizes of icons and lines are derived from it. */
  readonly r: number;
  /** The factor by which bodies and text are enlarged. It's never below 1. */
  readonly scale: number;
  /** Whether the nodes are drawn as dots. A node that is the only one of its kind may still have a body. */
  readonly dots: boolean;
  /** Whether there are too many nodes to list their links or to give each one a button. */
  readonly largeCluster: boolean;
  /** The hash ring, if there is one. */
  readonly circle: Circle | null;
  readonly positions: ReadonlyMap<string, NodePosition>;
}

export interface LayoutOptions {
  readonly insets?: Insets | undefined;
  /** Keeps the nodes near their hints instead of spreading them out to fill the canvas. */
  readonly exact?: boolean | undefined;
  readonly nameOf?: ((id: string) => string) | undefined;
  /** Where nodes stand around a hash ring, as fractions of the circle. */
  readonly seats?: ReadonlyMap<string, number> | undefined;
}

const NO_INSETS: Insets = { top: 0, bottom: 0 };
/** With more nodes than this, they're always dots. */
const MAX_BODIES = 48;
/** The most nodes that keep their bodies when their hash ring doesn't fit. */
const MAX_WITHOUT_RING = 9;
/** A canvas narrower than this gets the phone's arrangement. */
const NARROW = 560;
const MARGIN = 4;
/** How far a lesson's scene may spread out its hints to use the canvas. Any more would distort its shape. */
const SCENE_STRETCH = 1.4;
export const RADII: Readonly<Record<Detail, number>> = {
  full: 36,
  tight: 27,
  brief: 27,
  small: 20,
};

/** One way to draw the nodes. `gap` is the least space between two footprints. */
interface Attempt {
  readonly detail: Detail;
  readonly scale: number;
  readonly gap: number;
  /** Whether nodes may end up far from their hints. */
  readonly free?: boolean;
  /** Whether the attempt fails unless the hints' rows and columns stay straight. */
  readonly straight?: boolean;
}

/** A lesson's scene with at most this many nodes is drawn larger, if they can stay far enough apart for labeled messages. */
const FEW_NODES = 7;

const TIGHT_SCALES = [1.3, 1.2, 1.1];

function attemptsFor(count: number, width: number, height: number, presenter: boolean): Attempt[] {
  const largest = presenter
    ? Math.min(width / 780, height / 400)
    : Math.min(width / 900, height / 520, 1.25);
  const enlarged: Attempt[] = [];
  const largestForFew =
    presenter && count <= FEW_NODES && width >= NARROW
      ? Math.min(Math.max(width / 620, 1.35), height / 280)
      : 0;
  for (let scale = largestForFew; scale > Math.max(1, largest) * 1.05; scale /= 1.09)
    enlarged.push({ detail: "full", scale, gap: 68 * scale });
  for (let scale = largest; scale > 1.04; scale /= 1.08)
    enlarged.push({ detail: "full", scale, gap: (presenter ? 26 : 44) * scale });
  return [
    ...enlarged,
    { detail: "full", scale: 1, gap: width < NARROW ? 48 : 20, free: width < NARROW },
    ...(width < NARROW ? [] : [{ detail: "full", scale: 1, gap: 4 } as const]),
    // A wide, short canvas, such as one of two runs, has room to enlarge the narrow parts.
    ...(presenter && width >= NARROW ? TIGHT_SCALES : []).map(
      (scale) => ({ detail: "tight", scale, gap: 20 }) as const,
    ),
    { detail: "tight", scale: 1, gap: 20 },
    { detail: "tight", scale: 1, gap: 1, free: width < NARROW },
    ...(width < NARROW
      ? []
      : (["full", "tight"] as const).map((detail) => ({ detail, scale: 1, gap: 20, free: true }))),
    { detail: "brief", scale: 1, gap: 1, free: true },
    { detail: "small", scale: 1, gap: 1, free: true },
  ];
}

/**
 * Precedes each attempt with those that keep rows and columns straight and are nearly as generous. A crooked row is
 * worse than nodes that are a sixth smaller.
 */
function preferStraight(attempts: readonly Attempt[]): Attempt[] {
  const straight = attempts.map((attempt) => ({ ...attempt, free: false, straight: true }));
  const ordered = attempts.flatMap((attempt) => [
    ...straight.filter(
      ({ detail, scale, gap }) =>
        detail === attempt.detail && scale * 1.2 >= attempt.scale && gap * 4 >= attempt.gap,
    ),
    attempt,
  ]);
  return [...new Set(ordered)];
}

/** The latest layouts with their inputs. A phone tries several heights for a scene, and the canvas then needs one of them. */
const recent: { readonly inputs: readonly unknown[]; readonly layout: Layout }[] = [];
const MAX_RECENT = 10;

/** Lays out the nodes on a canvas of the given size, in CSS pixels. */
export function layOut(
  nodes: readonly NodeInfo[],
  width: number,
  height: number,
  presenter: boolean,
  options: LayoutOptions = {},
): Layout {
  const { exact, nameOf, seats, insets } = options;
  const inputs = [nodes, width, height, presenter, exact, nameOf, seats, insets];
  const known = recent.find((one) => one.inputs.every((input, i) => input === inputs[i]));
  if (known) return known.layout;
  const layout = computeLayout(nodes, width, height, presenter, options);
  if (recent.unshift({ inputs, layout }) > MAX_RECENT) recent.pop();
  return layout;
}

function computeLayout(
  nodes: readonly NodeInfo[],
  width: number,
  height: number,
  presenter: boolean,
  options: LayoutOptions,
): Layout {
  const { exact = false, nameOf = (id) => id, seats } = options;
  // On a phone, a lesson can't spare the margin that it keeps for the labels of outlines.
  const insets = exact && width < NARROW ? NO_INSETS : (options.insets ?? NO_INSETS);
  const area = grow(
    { x: 0, y: insets.top, width, height: height - insets.top - insets.bottom },
    width < NARROW ? -MARGIN : -3 * MARGIN,
  );
  const narrow = width < NARROW && height > width * 0.6;
  const fill = narrow || (presenter && !exact);
  const shared = { width, height, insets, largeCluster: isLargeCluster(nodes) };
  const toCanvas = ({ x, y }: Point): Point => ({ x: x * width, y: y * height });
  const attempts =
    nodes.length > MAX_BODIES ? [] : attemptsFor(nodes.length, width, height, presenter);
  // A phone has no room to spare, and a ring has no rows.
  for (const attempt of width < NARROW || seats ? attempts : preferStraight(attempts)) {
    const { detail, scale, gap } = attempt;
    const anatomies = nodes.map((node) => anatomyOf(node, nameOf(node.id), detail));
    const extents = anatomies.map(({ footprint }) => placeBox(footprint, { x: 0, y: 0 }, scale));
    const itemsAt = (places: readonly Point[]): Item[] =>
      fitInto(
        places.map((place, i) => ({ hint: toCanvas(place), extent: extents[i]! })),
        area,
        fill ? Infinity : exact && width >= NARROW ? SCENE_STRETCH : 1,
      );
    const choices = placesFor(nodes, narrow).map((places) =>
      stackTapes(itemsAt(places), anatomies, area, narrow && detail !== "small"),
    );
    const ring = seats && aroundRing(nodes, choices[0]!, seats, area, { detail, scale });
    if (ring === null) continue;
    const points = ring ? separate(ring.items, area, gap / 4) : closest(choices, area, attempt);
    if (!points) continue;
    let users = 0;
    const positions = nodes.map(({ id, kind, look }, i): NodePosition => {
      const anatomy = anatomies[i]!;
      const at = { x: Math.round(points[i]!.x), y: Math.round(points[i]!.y) };
      return {
        id,
        ...placeBody(anatomy, at, scale),
        client: kind === "client",
        look: anatomy.kind === "user" ? (look ?? users++) : 0,
      };
    });
    return {
      ...shared,
      r: RADII[detail] * scale,
      scale,
      dots: false,
      circle: ring?.circle ?? null,
      positions: byId(positions),
    };
  }
  // If the ring doesn't fit, a few nodes are still better as bodies at their hints than as dots.
  if (seats && nodes.length <= MAX_WITHOUT_RING)
    return computeLayout(nodes, width, height, presenter, { ...options, seats: undefined });
  const { r, positions } = layOutDots(
    nodes,
    area,
    toCanvas,
    fill && !nodes.some(({ city }) => city),
  );
  return {
    ...shared,
    r,
    positions: withLandmarks(nodes, positions, area, nameOf),
    scale: 1,
    dots: true,
    circle: null,
  };
}

/** Returns how much of each node a layout draws. */
export function detailOf({ dots, positions }: Layout): Detail | "dots" {
  if (dots) return "dots";
  return [...positions.values()].find(({ anatomy }) => anatomy)?.anatomy!.detail ?? "full";
}

/** Returns the geometry of a body whose center is `at`. */
export function placeBody(anatomy: Anatomy, at: Point, scale: number) {
  const box = placeBox(anatomy.body, at, scale);
  return {
    ...at,
    r: Math.min(box.width, box.height) / 2,
    ring: Math.max(box.width, box.height) / 2,
    box,
    solid: placeBox(anatomy.solid, at, scale),
    footprint: placeBox(anatomy.footprint, at, scale),
    anatomy,
    scale,
  };
}

function byId(positions: readonly NodePosition[]): Map<string, NodePosition> {
  return new Map(positions.map((position) => [position.id, position]));
}

/** Returns the sets of hints to try. A phone uses the scenario's portrait layout, or else also tries the layout turned. */
function placesFor(nodes: readonly NodeInfo[], narrow: boolean): Point[][] {
  const given = nodes.map(({ place }) => place);
  if (!narrow) return [given];
  if (nodes.every(({ portrait }) => portrait)) return [nodes.map(({ portrait }) => portrait!)];
  // A map can't be turned on its side.
  if (nodes.some(({ city }) => city)) return [given];
  return [given.map(({ x, y }) => ({ x: y, y: x })), given];
}

/** Returns the arrangement that moves the nodes least from their hints. If they are `free`, rows are the last resort. */
function closest(
  choices: readonly Item[][],
  area: Box,
  { gap, free, straight }: Attempt,
): Point[] | null {
  const pinned = choices[0]!.some((item) => item.pinned);
  if (pinned && straight) return null;
  const solved = choices.flatMap((items) => {
    const points = separate(items, area, gap, straight);
    if (!points) return [];
    return [
      { points, moved: points.reduce((sum, point, i) => sum + distance(point, items[i]!.hint), 0) },
    ];
  });
  // An arrangement that moves the nodes far no longer has the shape that the lesson intended.
  const limit = choices[0]!.length * Math.max(area.width, area.height) * 0.06;
  const [best] = solved.filter(({ moved }) => moved <= limit).toSorted((a, b) => a.moved - b.moved);
  if (best || pinned) return (best ?? solved[0])?.points ?? null;
  return free ? packRows(choices[0]!, area, gap) : null;
}

/** Pins the nodes that have a tape beside them in one column, in the order of their hints, so that their tapes line up. */
function stackTapes(
  items: Item[],
  anatomies: readonly Anatomy[],
  area: Box,
  narrow: boolean,
): Item[] {
  const downward = (a: Item, b: Item): number => a.hint.y - b.hint.y;
  const taped = items
    .filter((_, i) => anatomies[i]!.slots.tapes && anatomies[i]!.kind !== "broker")
    .toSorted(downward);
  if (taped.length < 2) return items;
  const right = Math.max(...taped.map(({ extent }) => extent.x + extent.width));
  // The column moves away from the right edge only if that leaves a wide aisle for the links on its left.
  const spare = Math.max(0, area.width - right - 440);
  const x = area.x + area.width - right - spare * 0.3;
  // On a phone, the other nodes get a row above the column.
  const others = items.filter((item) => !taped.includes(item)).toSorted(downward);
  const top = narrow ? Math.max(0, ...others.map(({ extent }) => extent.height + 2)) : 0;
  const step = (area.height - top) / taped.length;
  // If they can fit above one another, the other nodes are pinned too, or one would be pushed into the aisle.
  const pinned =
    spare > 0 &&
    others.every(
      (item) => anatomies[items.indexOf(item)]!.footprint.height * others.length <= area.height,
    );
  return items.map((item) => {
    const row = taped.indexOf(item);
    const { extent } = item;
    if (row >= 0) {
      const y = area.y + top + (row + 0.5) * step - extent.y - extent.height / 2;
      return { extent, hint: { x, y }, pinned: true };
    }
    const share = (others.indexOf(item) + 0.5) / others.length;
    const hint = narrow
      ? { x: area.x + share * area.width - extent.x - extent.width / 2, y: area.y - extent.y }
      : {
          x: area.x - extent.x + (pinned ? spare * 0.15 : 0),
          y: area.y + share * area.height - extent.y - extent.height / 2,
        };
    return { extent, hint, pinned };
  });
}

/** The space between the ring and the nodes around it, in px. */
const SEAT_GAP = 12;
/** The layout drops detail instead of drawing a ring smaller than this, in px. */
const MIN_RING_RADIUS: Readonly<Record<Detail, number>> = {
  full: 170,
  tight: 140,
  brief: 90,
  small: 36,
};

/**
 * Seats nodes just outside the largest ring that leaves room for them. Each other node goes in the corner nearest to
 * its hint. Returns null if the ring would be too small at this level of detail.
 */
function aroundRing(
  nodes: readonly NodeInfo[],
  items: readonly Item[],
  seats: ReadonlyMap<string, number>,
  area: Box,
  { detail, scale }: Pick<Attempt, "detail" | "scale">,
): { circle: Circle; items: Item[] } | null {
  const seated = items.filter((_, i) => seats.has(nodes[i]!.id));
  const largest = (size: "width" | "height") =>
    Math.max(0, ...seated.map(({ extent }) => extent[size]));
  const r =
    Math.min(area.width / 2 - largest("width"), area.height / 2 - largest("height")) - SEAT_GAP;
  if (r < MIN_RING_RADIUS[detail] * scale ** 2) return null;
  const circle = { x: area.x + area.width / 2, y: area.y + area.height / 2, r };
  const placed = items.map(({ extent }, i): Item => {
    const centered = ({ x, y }: Point) => ({
      x: x - extent.x - extent.width / 2,
      y: y - extent.y - extent.height / 2,
    });
    const seat = seats.get(nodes[i]!.id);
    if (seat === undefined) {
      const { place } = nodes[i]!;
      const [x, y] = [Math.round(place.x), Math.round(place.y)];
      return {
        extent,
        hint: centered({ x: area.x + x * area.width, y: area.y + y * area.height }),
      };
    }
    const unit = pointOnCircle({ x: 0, y: 0, r: 1 }, seat);
    const reach = (Math.abs(unit.x) * extent.width + Math.abs(unit.y) * extent.height) / 2;
    return {
      extent,
      hint: centered(pointOnCircle({ ...circle, r: r + SEAT_GAP + reach }, seat)),
    };
  });
  return { circle, items: placed };
}

const DOT_RADIUS = { min: 2.5, max: 14 };

function layOutDots(
  nodes: readonly NodeInfo[],
  area: Box,
  toCanvas: (place: Point) => Point,
  fill: boolean,
): Pick<Layout, "r" | "positions"> {
  const extent = boxAround({ x: 0, y: 0 }, 2 * DOT_RADIUS.max, 2 * DOT_RADIUS.max);
  const points = fitInto(
    nodes.map(({ place }) => ({ hint: toCanvas(place), extent })),
    area,
    fill ? Infinity : 1,
  ).map(({ hint }) => hint);
  const r = Math.max(DOT_RADIUS.min, Math.min(DOT_RADIUS.max, minDistance(points) / 2.6));
  const positions = nodes.map(({ id, kind }, i): NodePosition => {
    const box = boxAround(points[i]!, r * 2.44, r * 2.44);
    const client = kind === "client";
    return {
      id,
      ...points[i]!,
      r,
      ring: r * 1.22,
      box,
      solid: box,
      footprint: box,
      anatomy: null,
      scale: 1,
      client,
      look: 0,
    };
  });
  return { r, positions: byId(positions) };
}

/** The space around a body among dots. It keeps a dot's repaint area away from the body. */
const LANDMARK_GAP = 8;

/**
 * Gives a body back to each dot that is the only node of its kind, such as the one database behind a hundred
 * web servers. If the bodies would touch another node, a person stays a dot first, and then they all do.
 */
function withLandmarks(
  nodes: readonly NodeInfo[],
  dots: Layout["positions"],
  area: Box,
  nameOf: (id: string) => string,
): Layout["positions"] {
  const unique = nodes.filter(
    (node) =>
      // A client stays a dot unless it's a person.
      (node.kind !== "client" || (node.body ?? "user") === "user") &&
      !nodes.some((other) => other !== node && other.kind === node.kind),
  );
  const attempts = [unique, unique.filter(({ kind }) => kind !== "client")].flatMap((some) =>
    (["full", "tight", "brief", "small"] as const).map((detail) => ({ some, detail })),
  );
  for (const { some, detail } of attempts) {
    const bodies = some.map((node): NodePosition => {
      const dot = dots.get(node.id)!;
      const anatomy = anatomyOf(node, nameOf(node.id), detail);
      const { x, y, width, height } = anatomy.footprint;
      const at = {
        x: Math.round(Math.max(area.x - x, Math.min(area.x + area.width - width - x, dot.x))),
        y: Math.round(Math.max(area.y - y, Math.min(area.y + area.height - height - y, dot.y))),
      };
      return { ...dot, ...placeBody(anatomy, at, 1) };
    });
    const all = [...new Map([...dots, ...byId(bodies)]).values()];
    const isClear = (body: NodePosition) =>
      all.every(
        (other) =>
          other === body || !boxesOverlap(grow(body.footprint, LANDMARK_GAP), other.footprint),
      );
    if (bodies.every(isClear)) return byId(all);
  }
  return dots;
}

/** Returns the distance between the closest pair of points. */
function minDistance(points: readonly Point[]): number {
  const sorted = points.toSorted((a, b) => a.x - b.x);
  let min = Infinity;
  for (const [i, { x, y }] of sorted.entries())
    for (let j = i - 1; j >= 0 && x - sorted[j]!.x < min; j--)
      min = Math.min(min, Math.hypot(sorted[j]!.x - x, sorted[j]!.y - y));
  return min;
}

/** Caches each layout's node positions from left to right. */
const leftToRight = new WeakMap<Layout, readonly NodePosition[]>();

/** Returns the nodes within `half` pixels of a point, both horizontally and vertically. */
export function nodesNear(layout: Layout, { x, y }: Point, half: number): NodePosition[] {
  const sorted =
    leftToRight.get(layout) ?? [...layout.positions.values()].toSorted((a, b) => a.x - b.x);
  leftToRight.set(layout, sorted);
  let first = 0;
  for (let end = sorted.length; first < end;) {
    const middle = (first + end) >> 1;
    if (sorted[middle]!.x < x - half) first = middle + 1;
    else end = middle;
  }
  const found: NodePosition[] = [];
  for (let i = first; i < sorted.length && sorted[i]!.x <= x + half; i++)
    if (Math.abs(sorted[i]!.y - y) <= half) found.push(sorted[i]!);
  return found;
}

/** Returns the area to repaint when a node changes. Its margin allows for outlines and shadows. */
export function repaintBox({ footprint, scale }: NodePosition): Box {
  return grow(footprint, 6 * scale);
}
