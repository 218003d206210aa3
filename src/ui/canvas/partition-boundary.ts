/**
 * Computes the boundary line between the groups of a network partition. Each point on the line is equally far from two
 * groups. Distances are smoothed, so the line curves gently and stays clear of the nodes. A group whose nodes are
 * scattered can get several separate regions.
 */
import type { Box, Point } from "./geometry.ts";
import { boxAround, boxesOverlap, distance, distanceToBox } from "./geometry.ts";
import type { Layout } from "./layout.ts";

interface Sample extends Point {
  readonly group: number;
}

/** Returns the boundaries between the groups as polylines. Each one either reaches the edge of the canvas or is closed. */
export function boundaryLines(groups: readonly (readonly string[])[], layout: Layout): Point[][] {
  const samples = samplesOf(groups, layout);
  const present = new Set(samples.map((sample) => sample.group));
  if (present.size < 2) return [];
  const field = fieldOf(samples, groups.length, layout);
  // Trace the boundary between each group and the groups after it. A boundary stops where it reaches an earlier group's
  // region. For example, the line between groups 2 and 3 ends at the region of group 1.
  const lines: Point[][] = [];
  for (let group = 0; group < groups.length - 1; group++) {
    if (present.has(group)) lines.push(...joinSegments(segments(field, group)));
  }
  return lines.map((line) => (line.length > 8 ? smoothed(line) : line));
}

function samplesOf(groups: readonly (readonly string[])[], layout: Layout): Sample[] {
  const centers: Sample[] = [];
  const below: Sample[] = [];
  groups.forEach((ids, group) => {
    for (const id of ids) {
      const position = layout.positions.get(id);
      if (!position) continue;
      centers.push({ x: position.x, y: position.y, group });
      if (layout.dots) continue;
      // Add points near the corners of the footprint, so that the boundary avoids everything that the node draws.
      const { x, y, width, height } = position.footprint;
      for (const across of [0.2, 0.8])
        for (const down of [0.2, 0.8])
          below.push({ x: x + width * across, y: y + height * down, group });
    }
  });
  const free = below.filter((one) =>
    centers.every((center) => center.group === one.group || distance(center, one) > layout.r * 1.8),
  );
  return [...centers, ...free];
}

interface Field {
  readonly columns: number;
  readonly rows: number;
  readonly step: number;
  readonly origin: Point;
  /** For each group, the smoothed distance from every grid point to the group's nearest node. */
  readonly distances: readonly Float64Array[];
}

function fieldOf(samples: readonly Sample[], count: number, layout: Layout): Field {
  let nearest = Infinity;
  for (const a of samples) {
    for (const b of samples) {
      if (a.group < b.group) nearest = Math.min(nearest, distance(a, b));
    }
  }
  const area = layout.width * layout.height;
  const step = Math.max(3, Math.min(12, nearest / 6, Math.max(5, Math.sqrt(area / 9_000))));
  // How much to smooth the distances. More smoothing gives a rounder boundary, but too much lets a big group push the
  // boundary past a lone node next to it.
  const soft = Math.min(
    Math.min(layout.width, layout.height) * 0.09,
    (nearest * 0.55) / Math.log(samples.length + 2),
  );
  const columns = Math.ceil(layout.width / step) + 4;
  const rows = Math.ceil(layout.height / step) + 4;
  const origin = { x: -1.5 * step, y: -1.5 * step };
  const distances = Array.from({ length: count }, () => new Float64Array(columns * rows));
  for (let row = 0; row < rows; row++) {
    for (let column = 0; column < columns; column++) {
      const x = origin.x + column * step;
      const y = origin.y + row * step;
      const at = row * columns + column;
      for (const field of distances) field[at] = Infinity;
      // Compute the smoothed minimum distance (log-sum-exp). Subtracting the smaller distance first keeps the
      // exponential from underflowing far from the nodes.
      for (const { x: sx, y: sy, group } of samples) {
        const field = distances[group];
        if (!field) continue;
        const far = Math.hypot(x - sx, y - sy);
        const current = field[at] ?? Infinity;
        const low = Math.min(current, far);
        const high = Math.max(current, far);
        field[at] =
          high === Infinity ? low : low - soft * Math.log1p(Math.exp((low - high) / soft));
      }
    }
  }
  return { columns, rows, step, origin, distances };
}

type Segment = readonly [Point, Point];

/**
 * Finds the segments of the boundary between a group and all later groups, using the marching squares contour
 * algorithm.
 */
function segments(field: Field, group: number): Segment[] {
  const { columns, rows, distances } = field;
  const own = distances[group];
  if (!own) return [];
  const value = new Float64Array(columns * rows);
  const foreign = new Uint8Array(columns * rows);
  for (let at = 0; at < value.length; at++) {
    let later = Infinity;
    let earlier = Infinity;
    distances.forEach((groupField, i) => {
      const here = groupField[at] ?? Infinity;
      if (i < group) earlier = Math.min(earlier, here);
      if (i > group) later = Math.min(later, here);
    });
    const mine = own[at] ?? Infinity;
    // Avoid an exact zero, which would make a line through a grid point ambiguous.
    value[at] = mine - later || 1e-9;
    foreign[at] = earlier < Math.min(mine, later) ? 1 : 0;
  }
  const found: Segment[] = [];
  for (let row = 0; row + 1 < rows; row++) {
    for (let column = 0; column + 1 < columns; column++) {
      const corner = row * columns + column;
      const corners = [corner, corner + 1, corner + columns + 1, corner + columns];
      if (corners.every((at) => foreign[at] === 1)) continue;
      const crossed: Point[] = [];
      for (let side = 0; side < 4; side++) {
        const a = corners[side] ?? 0;
        const b = corners[(side + 1) % 4] ?? 0;
        const va = value[a] ?? 0;
        const vb = value[b] ?? 0;
        if (va < 0 === vb < 0) continue;
        // The two grid squares that share an edge must compute exactly the same point on it, or their segments won't
        // join.
        const [low, high, vl, vh] = a < b ? [a, b, va, vb] : [b, a, vb, va];
        crossed.push(mix(gridPoint(field, low), gridPoint(field, high), vl / (vl - vh)));
      }
      const [p, q, s, t] = crossed;
      if (p && q) found.push([p, q]);
      if (s && t) found.push([s, t]);
    }
  }
  return found;
}

function gridPoint(field: Field, at: number): Point {
  const { columns, step, origin } = field;
  return {
    x: origin.x + (at % columns) * step,
    y: origin.y + Math.floor(at / columns) * step,
  };
}

function mix(a: Point, b: Point, t: number): Point {
  return { x: a.x + (b.x - a.x) * t, y: a.y + (b.y - a.y) * t };
}

/** Joins segments that share an endpoint into polylines. */
function joinSegments(parts: readonly Segment[]): Point[][] {
  const name = (p: Point): string => `${p.x.toFixed(3)},${p.y.toFixed(3)}`;
  const ends = new Map<string, number[]>();
  parts.forEach(([a, b], i) => {
    for (const end of [name(a), name(b)]) ends.set(end, [...(ends.get(end) ?? []), i]);
  });
  const used = new Set<number>();
  const grow = (from: Point): Point[] => {
    const line: Point[] = [];
    let here = from;
    for (;;) {
      const next = ends.get(name(here))?.find((i) => !used.has(i));
      const part = next === undefined ? undefined : parts[next];
      if (next === undefined || !part) return line;
      used.add(next);
      here = name(part[0]) === name(here) ? part[1] : part[0];
      line.push(here);
    }
  };
  const lines: Point[][] = [];
  parts.forEach((part, i) => {
    if (used.has(i)) return;
    used.add(i);
    const [a, b] = part;
    lines.push([...grow(a).reverse(), a, b, ...grow(b)]);
  });
  return lines;
}

/** Smooths out the ripples that the grid leaves in a polyline. The endpoints don't move. */
function smoothed(line: readonly Point[]): Point[] {
  let points = [...line];
  for (let round = 0; round < 4; round++) {
    points = points.map((p, i) => {
      const before = points[i - 1];
      const after = points[i + 1];
      if (!before || !after) return p;
      return { x: (before.x + 2 * p.x + after.x) / 4, y: (before.y + 2 * p.y + after.y) / 4 };
    });
  }
  return points;
}

/** Returns the point on the boundary with the most room for a label, away from the edges, the nodes, and the `taken` boxes. */
export function findLabelPoint(
  lines: readonly (readonly Point[])[],
  layout: Layout,
  taken: readonly Box[],
): Point | null {
  const { top, bottom } = layout.insets;
  const height = layout.height - top - bottom;
  const inner: Box = {
    x: layout.width * 0.1,
    y: top + height * 0.1,
    width: layout.width * 0.8,
    height: height * 0.8,
  };
  const boxes = [...taken, ...[...layout.positions.values()].map(({ footprint }) => footprint)];
  let best: Point | null = null;
  let max = -Infinity;
  for (const line of lines) {
    for (const p of line) {
      if (p.x < inner.x || p.x > inner.x + inner.width) continue;
      if (p.y < inner.y || p.y > inner.y + inner.height) continue;
      let room = layout.r * 3;
      for (const box of boxes) room = Math.min(room, distanceToBox(p, box));
      const label = boxAround(p, 84 * layout.scale, 26 * layout.scale);
      if (boxes.some((box) => boxesOverlap(label, box))) continue;
      // Among points with enough room, prefer those just below the middle of the canvas.
      const score = room - Math.abs(p.y / layout.height - 0.58) * layout.r * 1.5;
      if (score > max) [best, max] = [p, score];
    }
  }
  return best;
}
