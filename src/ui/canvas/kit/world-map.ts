/**
 * The world map behind nodes that have a city. It's fitted to the layout, so it never moves a node or costs it any
 * detail. The canvas loads this module with the first scene that needs it.
 */
import { polygonHull } from "d3";
import { channelsOf, mix } from "../rgb.ts";
import type { NodeInfo } from "../../../worker/messages/manifest.ts";
import {
  boxAround,
  boxesOverlap,
  centerOf,
  distance,
  distanceToBox,
  grow,
  pointOnCircle,
  type Box,
  type Point,
} from "../geometry.ts";
import type { Layout, NodePosition } from "../layout.ts";
import { pointOn } from "../link-paths.ts";
import type { Plan } from "../plan.ts";
import { LAND } from "./land.ts";
import type { Pen } from "./pen.ts";
import { fitProjection, type Projection } from "./projection.ts";

/** A city's point on the map, and the nodes that are there. */
interface Region {
  readonly name: string;
  readonly pin: Point;
  readonly members: readonly NodePosition[];
}

/** The index in `Palette.terms` of the color that tints the land and the regions. */
const TINT = 7;
/** How far a city's name may be from its pin or its nodes, in px before scaling. */
const LABEL_REACH = 34;

/** A map pin with its tip at the origin. A dot would look like a message. */
const PIN = "M0 0 C-3 -5 -5.5 -7 -5.5 -10 C-5.5 -17.5 5.5 -17.5 5.5 -10 C5.5 -7 3 -5 0 0 Z";

const COASTS = LAND.map((outline) => {
  const steps = outline.split(" ").map((step) => Number(step) / 4);
  let [longitude, latitude] = [0, 0];
  return range(0, steps.length, 2).map((i) => ({
    longitude: (longitude += steps[i]!),
    latitude: (latitude += steps[i + 1]!),
  }));
});

// The map avoids D3's array helpers, whose chunk would add 1.6 kB to the first visit of a lesson with a map.
function range(start: number, stop: number, step = 1): number[] {
  return Array.from({ length: Math.ceil((stop - start) / step) }, (_, i) => start + i * step);
}

function group<T>(items: readonly T[], keyOf: (item: T) => string): Map<string, T[]> {
  const groups = new Map(items.map((item) => [keyOf(item), [] as T[]]));
  for (const item of items) groups.get(keyOf(item))!.push(item);
  return groups;
}

export class WorldMap {
  private readonly project: Projection;
  private readonly regions: readonly Region[];

  /** At least one of the nodes must have a city. */
  constructor(
    nodes: readonly NodeInfo[],
    readonly layout: Layout,
  ) {
    const { width, height, insets, positions } = layout;
    const seats = nodes.flatMap(({ id, city }) =>
      city ? [{ place: city, at: positions.get(id)! }] : [],
    );
    const area = { x: 0, y: insets.top, width, height: height - insets.top - insets.bottom };
    // Each city lies under its first server. Its users and other nodes stand around that one.
    const anchors = [
      ...group(seats, ({ place }) => `${place.longitude} ${place.latitude}`).values(),
    ].map((own) => own.find(({ at }) => !at.client) ?? own[0]!);
    this.project = fitProjection(anchors, area);
    const named = seats.filter(({ place }) => place.name !== "" && !layout.dots);
    this.regions = [...group(named, ({ place }) => place.name)].map(([name, own]) => ({
      name,
      pin: this.project(own[0]!.place),
      members: own.map(({ at }) => at),
    }));
  }

  /** Draws the continents, and a soft patch that joins each city to its nodes. Both go behind the links. */
  drawGround(pen: Pen): void {
    const { ctx, palette } = pen;
    const { scale } = this.layout;
    const tint = palette.terms[TINT]!.fill;
    ctx.beginPath();
    for (const turn of [-360, 0, 360])
      for (const coast of COASTS) {
        const points = coast.map(({ longitude, latitude }) =>
          this.project({ longitude: longitude + turn, latitude }),
        );
        if (turn === 0 || points.some(({ x }) => x > 0 && x < this.layout.width))
          traceOutline(pen, points);
      }
    const isDark = Math.max(...channelsOf(palette.paper)) < 128;
    pen.paint({ fill: mix(palette.paper, palette.ink3, isDark ? 0.21 : 0.14) });
    ctx.globalAlpha = 0.11;
    for (const { pin, members } of this.regions) {
      const corners = members.flatMap(({ solid }) => cornersOf(solid));
      const rim = [...corners, pin].flatMap((corner) =>
        range(0, 24).map((i) => pointOnCircle({ ...corner, r: 13 * scale }, i / 24)),
      );
      ctx.beginPath();
      const hull = polygonHull(rim.map(({ x, y }) => [x, y]))!;
      traceOutline(
        pen,
        hull.map(([x, y]) => ({ x, y })),
      );
      pen.paint({ fill: tint });
    }
    ctx.globalAlpha = 1;
    for (const { pin, members } of this.regions)
      if (members.every(({ footprint }) => distanceToBox(pin, footprint) > 0))
        pen.at(pin, scale, () => {
          pen.path(PIN, { fill: palette.link });
          pen.disc(0, -10, 2, { fill: palette.paper });
        });
  }

  /** Names each city in the nearest free space. A name is left out if it has no room or one of its nodes bears it. */
  drawLabels(pen: Pen, { shown, boundary }: Plan, labels: readonly Box[]): void {
    const { scale, positions, width, height, insets } = this.layout;
    const style = { size: 14 * scale, color: pen.palette.ink2, plate: true };
    const taken = [...labels, ...[...positions.values()].map(({ footprint }) => footprint)];
    const lines = [
      ...shown.flatMap((path) => range(0, 41).map((i) => pointOn(path, i / 40))),
      ...(boundary?.lines.flat() ?? []),
    ];
    for (const region of this.regions) {
      const { name, pin, members } = region;
      if (members.some(({ anatomy }) => anatomy?.name.includes(name))) continue;
      const size = [pen.measure(name, style) + 8, style.size * 1.3] as const;
      const free = range(size[0] / 2, width - size[0] / 2, 8)
        .flatMap((x) =>
          range(insets.top + size[1], height - insets.bottom - size[1] / 2, 6).map((y) =>
            boxAround({ x, y }, ...size),
          ),
        )
        .filter(
          (box) =>
            gapTo(region, box) <= LABEL_REACH * scale &&
            this.regions.every((other) => gapTo(other, box) >= gapTo(region, box)) &&
            distanceToBox({ x: pin.x, y: pin.y - 8 * scale }, box) > 9 * scale &&
            !taken.some((other) => boxesOverlap(other, box)) &&
            lines.every((point) => distanceToBox(point, box) > 12),
        );
      if (free.length === 0) continue;
      const best = free.reduce((a, b) =>
        distance(centerOf(b), pin) < distance(centerOf(a), pin) ? b : a,
      );
      taken.push(grow(best, 4));
      pen.text(name, centerOf(best).x, centerOf(best).y, style);
    }
  }
}

/** Returns the distance from a box to the nearest part of a region. */
function gapTo({ pin, members }: Region, box: Box): number {
  const gaps = members.map(({ solid }) =>
    Math.min(...cornersOf(box).map((corner) => distanceToBox(corner, solid))),
  );
  return Math.min(distanceToBox(pin, box), ...gaps);
}

function cornersOf({ x, y, width, height }: Box): Point[] {
  return [x, x + width].flatMap((side) => [
    { x: side, y },
    { x: side, y: y + height },
  ]);
}

function traceOutline({ ctx }: Pen, points: readonly Point[]): void {
  for (const [i, { x, y }] of points.entries()) ctx[i === 0 ? "moveTo" : "lineTo"](x, y);
  ctx.closePath();
}
