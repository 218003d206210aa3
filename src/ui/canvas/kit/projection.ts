/** Fits a world map to nodes that the layout has already placed. */
import type { Box, Point } from "../geometry.ts";

/** A place on Earth, in degrees east and north. */
interface Place {
  readonly longitude: number;
  readonly latitude: number;
}

/** Returns the point on the canvas of a place. */
export type Projection = (place: Place) => Point;

/** The range of longitudes that a canvas shows, in degrees. With fewer, the continents are hard to recognize. */
const SPAN = { min: 170, max: 380 };
/** How far the map may be flattened or stretched vertically to reach its nodes. */
const STRETCH = { min: 0.8, max: 1.6 };
/** The space that a city keeps from the canvas's edge, in CSS pixels. */
const MARGIN = 12;

/** Applies the Miller cylindrical projection. The unit is one degree of longitude, and y increases southward. */
function flatten({ longitude, latitude }: Place): Point {
  const y = 1.25 * Math.log(Math.tan(Math.PI / 4 + (latitude * Math.PI) / 450));
  return { x: longitude, y: (-y * 180) / Math.PI };
}

function clamp(value: number, low: number, high: number): number {
  return Math.max(low, Math.min(high, value));
}

/**
 * Returns the projection that brings each place closest to the point `at` which its node is drawn, by least squares.
 * Every place ends up inside `area`.
 */
export function fitProjection(
  seats: readonly { readonly place: Place; readonly at: Point }[],
  area: Box,
): Projection {
  const fitAxis = (axis: "x" | "y", size: number, least: number, most: number) => {
    const pairs = seats.map(({ place, at }) => ({ from: flatten(place)[axis], to: at[axis] }));
    const sum = (term: (pair: (typeof pairs)[number]) => number) =>
      pairs.reduce((total, pair) => total + term(pair), 0);
    const [from, to] = [
      sum((pair) => pair.from) / pairs.length,
      sum((pair) => pair.to) / pairs.length,
    ];
    const variance = sum((pair) => (pair.from - from) ** 2);
    const best = sum((pair) => (pair.from - from) * (pair.to - to)) / (variance || 1);
    const low = Math.min(...pairs.map((pair) => pair.from));
    const high = Math.max(...pairs.map((pair) => pair.from));
    const scale = Math.min(clamp(best, least, most), (size - 2 * MARGIN) / (high - low));
    const [start, end] = [area[axis] + MARGIN, area[axis] + size - MARGIN];
    return { scale, shift: clamp(to - from * scale, start - low * scale, end - high * scale) };
  };
  const x = fitAxis("x", area.width, area.width / SPAN.max, area.width / SPAN.min);
  const y = fitAxis("y", area.height, x.scale * STRETCH.min, x.scale * STRETCH.max);
  return (place) => {
    const flat = flatten(place);
    return { x: x.shift + flat.x * x.scale, y: y.shift + flat.y * y.scale };
  };
}
