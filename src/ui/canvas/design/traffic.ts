/** Draws the traffic on a design's links as ribbons, with dots that move from the caller to the callee. */
import { componentNamed, componentOfNode } from "../../../sandbox/design/design.ts";
import { isBroker } from "../../../sandbox/design/kinds.ts";
import type { Status } from "../../../worker/messages/frame.ts";
import { circle } from "../draw-context.ts";
import {
  boxesOverlap,
  distanceToBox,
  grow,
  union,
  type Box,
  type Point,
  distance,
} from "../geometry.ts";
import type { Pen } from "../kit/pen.ts";
import {
  headingOn,
  isCut,
  pointOn,
  toPolyline,
  type LinkPath,
  type PairState,
} from "../link-paths.ts";
import { drawArrowhead, trace } from "../links.ts";
import type { Scene } from "../scene.ts";
import type { Picture } from "./picture.ts";

export interface Stream {
  readonly path: LinkPath;
  /** A `dead` link ends at a crashed node. A `spare` one is idle while the rest of its wire is busy, or joins two followers. */
  readonly look: "wire" | "replication" | "spare" | "dead";
  /** Calls per simulated second. */
  readonly rate: number;
  /** The index of its color in `Palette.terms`. */
  readonly color: number;
}

/** A ribbon keeps its rate until the real one differs by this factor, so that noise doesn't repaint the canvas. */
const TOLERANCE = 1.35;
/** How fast the dots move on screen, in px per wall µs. */
const DOT_SPEED = 70 / 1_000_000;

/** Returns the streams of the links that aren't cut. It returns `before` itself if they look the same. */
export function streamsOf(
  { links, design }: Picture,
  states: ReadonlyMap<string, PairState>,
  nodes: Scene["nodes"],
  flows: Status["recent"]["flows"],
  before: readonly Stream[],
): readonly Stream[] {
  const rates = new Map(flows.map(({ from, to, rate }) => [`${from}-${to}`, rate]));
  const busy = new Set(flows.map(({ from, to }) => [from, to].map(componentOfNode).join(">")));
  const known = new Map(before.map((stream) => [stream.path, stream]));
  const isUp = (id: string): boolean => nodes.get(id)?.status !== "crashed";
  const leads = (id: string): boolean => nodes.get(id)?.view.isLeader === true;
  const led = new Set([...nodes.keys()].filter(leads).map(componentOfNode));
  const streams = links.flatMap(({ wire, path, pairs }): Stream | [] => {
    const state = states.get(path.pair.key);
    if (state?.cutThere || state?.cutBack) return [];
    const live = pairs.filter(({ a, b }) => isUp(a) && isUp(b));
    const rate = live
      .filter((pair) => !isCut(pair, states.get(pair.key)))
      .reduce((sum, { key }) => sum + (wire ? (rates.get(key) ?? 0) : 0), 0);
    const isSpare = wire
      ? rate === 0 && busy.has(`${wire.from}>${wire.to}`)
      : led.has(componentOfNode(path.pair.a)) && !pairs.some(({ a, b }) => leads(a) || leads(b));
    const look = live.length === 0 ? "dead" : isSpare ? "spare" : wire ? "wire" : "replication";
    const old = known.get(path);
    if (old?.look === look && rate <= old.rate * TOLERANCE && old.rate <= rate * TOLERANCE)
      return old;
    const kinds = wire
      ? [wire.from, wire.to].map((name) => componentNamed(design, name)!.kind)
      : [];
    return { path, look, rate, color: kinds[1] === "cache" ? 7 : kinds.some(isBroker) ? 5 : 0 };
  });
  const isSame = streams.length === before.length && streams.every((one, i) => one === before[i]);
  return isSame ? before : streams;
}

/** Returns a ribbon's width in px. It doubles with eight times the traffic. */
function widthOf(rate: number): number {
  return Math.max(4, Math.min(22, 1.5 * Math.cbrt(rate)));
}

/** Returns the factor by which ribbons and dots shrink along with the bodies. */
function sizeIn({ r, scale }: Picture["layout"]): number {
  return Math.min(1, (r + 9 * scale) / 36);
}

export function drawRibbons(pen: Pen, streams: readonly Stream[], { layout }: Picture): void {
  const { ctx, palette } = pen;
  const scale = sizeIn(layout);
  ctx.lineCap = "butt";
  for (const { path, look, rate, color } of streams) {
    ctx.beginPath();
    trace(ctx, path);
    if (rate > 0) {
      ctx.globalAlpha = 0.24;
      pen.paint({ stroke: palette.terms[color]!.fill, width: widthOf(rate) * scale });
      ctx.globalAlpha = 1;
    } else
      pen.paint({
        stroke:
          look === "spare" ? palette.line : look === "replication" ? palette.ink3 : palette.link,
        width: 1.5,
        dash: look === "dead" ? [3, 5] : undefined,
      });
  }
  ctx.lineCap = "butt";
  for (const { path, look, rate, color } of streams.toSorted((a, b) => a.rate - b.rate)) {
    if (look !== "wire") continue;
    const fill = rate > 0 ? palette.terms[color]!.fill : palette.link;
    const size = Math.max(9, widthOf(rate) * 0.8) * scale;
    drawArrowhead(ctx, path.to, headingOn(path, 1), size, fill, true);
  }
}

/**
 * Draws the dots, which are closer together on a busier link.
 *
 * @param time - The playhead's time divided by the playback speed, in µs.
 * @param occupied - The boxes of the text and bodies that dots pass behind.
 */
export function drawDots(
  pen: Pen,
  streams: readonly Stream[],
  { layout }: Picture,
  time: number,
  occupied: readonly Box[],
): void {
  const { ctx, palette } = pen;
  const scale = sizeIn(layout);
  const busy = streams.filter(({ rate }) => rate > 0);
  for (const color of new Set(busy.map((stream) => stream.color))) {
    ctx.beginPath();
    for (const { path, rate } of busy.filter((stream) => stream.color === color)) {
      const r = Math.min(3.2, 1.9 + widthOf(rate) * 0.09) * scale;
      const spacing = Math.max(10, Math.min(160, 200 / rate ** 0.4));
      const corners = [path.from, path.control, path.control2!, path.to];
      const bounds = grow(union(corners.map((at) => ({ ...at, width: 0, height: 0 }))), r);
      const near = occupied.filter((box) => boxesOverlap(box, bounds));
      const start = (time * DOT_SPEED + path.to.y * 7 + path.from.y * 3) % spacing;
      for (let along = Math.abs(start); along < path.length - 8 * scale; along += spacing) {
        const at = pointAlong(path, along);
        if (near.every((box) => distanceToBox(at, box) > r)) circle(ctx, at.x, at.y, r);
      }
    }
    pen.paint({ fill: palette.terms[color]!.fill });
  }
}

const segmentLengths = new WeakMap<LinkPath, readonly number[]>();

/** Returns the point at a distance along a path, in px. Equal steps of a curve's parameter aren't equally long. */
function pointAlong(path: LinkPath, along: number): Point {
  if (!segmentLengths.has(path)) {
    const points = toPolyline(path);
    segmentLengths.set(
      path,
      points.slice(1).map((point, i) => distance(point, points[i]!)),
    );
  }
  const lengths = segmentLengths.get(path)!;
  let [i, left] = [0, along];
  while (i < lengths.length - 1 && left > lengths[i]!) left -= lengths[i++]!;
  return pointOn(path, (i + left / (lengths[i]! || 1)) / lengths.length);
}
