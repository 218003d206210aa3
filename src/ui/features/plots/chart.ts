/** Computes the layout of a plot's chart, in view box units. */
import { curveLinear, curveStepAfter, line, scaleLinear } from "d3";
import type { Axis, Plot, Series } from "../../../worker/messages/plots.ts";

/**
 * The style of a chart. A `panel` chart is wide and has a separate legend. A `figure` chart appears in a lesson and has
 * a label at the end of each line.
 */
export type Variant = "panel" | "figure";

/** A chart's view box. */
interface Frame {
  readonly width: number;
  readonly height: number;
  /** The area between the axes. */
  readonly area: Area;
  /** The maximum number of labels that fit below the x-axis. */
  readonly maxTicks: number;
}

export const FRAMES: Record<Variant, Frame> = {
  panel: {
    width: 480,
    height: 184,
    area: { left: 46, right: 466, top: 10, bottom: 146 },
    maxTicks: 14,
  },
  figure: {
    width: 370,
    height: 224,
    area: { left: 36, right: 278, top: 42, bottom: 191 },
    maxTicks: 7,
  },
};

interface Area {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

interface Tick {
  readonly at: number;
  readonly text: string;
}

interface Mark {
  readonly x: number;
  readonly y: number;
}

interface Bar extends Mark {
  readonly width: number;
  readonly height: number;
}

interface Drawn {
  readonly series: Series;
  /** The SVG path data of the line, or null for points and bars. */
  readonly path: string | null;
  /** The SVG path data of the region below the line, or null if there is no line. */
  readonly fill: string | null;
  readonly points: readonly Mark[];
  readonly bars: readonly Bar[];
  /** The last point, or null if the series is empty. */
  readonly end: Mark | null;
}

interface ChartLayout {
  readonly xTicks: readonly Tick[];
  readonly yTicks: readonly Tick[];
  readonly series: readonly Drawn[];
  /**
   * `x` converts a data value to a horizontal position. `nearest` converts a position back to the x value of the
   * closest data point.
   */
  readonly x: (value: number) => number;
  readonly nearest: (position: number) => number | null;
}

/** The maximum number of category names that fit below the x-axis. */
const MAX_NAMES = 14;

/** Computes the ticks and the series geometry for a plot. `area` is the region between the axes. */
export function layOutChart(plot: Plot, area: Area): ChartLayout {
  const xs = plot.series.flatMap(({ points }) => points.map(([x]) => x));
  const ys = plot.series.flatMap(({ points }) => points.map(([, y]) => y));
  const barred = plot.series.filter(({ shape }) => shape === "bars");
  const x = scaleLinear(extent(plot.x, xs, barred.length > 0 ? 0.5 : 0), [area.left, area.right]);
  const y = scaleLinear(extent(plot.y, [0, ...ys], 0), [area.bottom, area.top]);
  if (plot.y.to === undefined) y.nice(4);
  const step = barred.length > 0 ? Math.abs(x(1) - x(0)) : 0;
  const width = Math.max(2, (step * 0.72) / Math.max(1, barred.length));
  const series = plot.series.map((entry): Drawn => {
    const drawn = entry.points.map(([a, b]) => ({ x: x(a), y: y(clamped(b, y.domain())) }));
    const nth = barred.indexOf(entry);
    const curve = entry.shape === "steps" ? curveStepAfter : curveLinear;
    const lined = entry.shape === "line" || entry.shape === "steps";
    const path = line<Mark>(
      (mark) => mark.x,
      (mark) => mark.y,
    ).curve(curve)(drawn);
    return {
      series: entry,
      path: lined && drawn.length > 1 ? path : null,
      fill: lined && drawn.length > 1 ? `${path}V${area.bottom}H${drawn[0]!.x}Z` : null,
      end: drawn.at(-1) ?? null,
      // A line with only one point would be invisible, so draw that point as a dot.
      points: entry.shape === "points" || (lined && drawn.length === 1) ? drawn : [],
      bars:
        nth < 0
          ? []
          : drawn.map((mark) => ({
              x: clamped(mark.x - (width * barred.length) / 2 + nth * width, [
                area.left,
                area.right - width,
              ]),
              y: mark.y,
              width: width - 0.5,
              height: Math.max(0, area.bottom - mark.y),
            })),
    };
  });
  const known = [...new Set(xs)].sort((a, b) => a - b);
  return {
    xTicks: plot.x.names
      ? categoryTicks(plot.x.names).map(({ at, text }) => ({ at: x(at), text }))
      : x.ticks(6).map((value) => ({ at: x(value), text: formatNumber(value) })),
    yTicks: y.ticks(4).map((value) => ({ at: y(value), text: formatNumber(value) })),
    series,
    x: (value) => x(value),
    nearest: (position) => {
      const value = x.invert(position);
      return known.reduce<number | null>(
        (best, other) =>
          best === null || Math.abs(other - value) < Math.abs(best - value) ? other : best,
        null,
      );
    },
  };
}

/** The label at the end of a series. */
interface EndLabel extends Mark {
  readonly series: Series;
  /** The index of the series in its plot. */
  readonly index: number;
  /** The last value of the series, formatted. */
  readonly value: string;
  /** Whether the value is shown, on a second line. */
  readonly showsValue: boolean;
}

/** The minimum vertical distance between two end labels. */
const LINE_HEIGHT = 14;
/** A chart with more series than this has no room for their values. */
const MAX_VALUES = 3;

/** Returns a label for the end of each series, from top to bottom. Labels that would overlap are moved up. */
export function endLabels(drawn: readonly Drawn[], area: Area): readonly EndLabel[] {
  const labels = drawn
    .flatMap(({ series, end, bars }, index): EndLabel[] => {
      if (end === null) return [];
      const value = formatNumber(series.points.at(-1)![1]);
      const showsValue =
        drawn.length <= MAX_VALUES && series.kind !== "published" && bars.length === 0;
      return [
        {
          series,
          index,
          value,
          showsValue,
          x: end.x + (bars.at(-1)?.width ?? 0) / 2 + 9,
          y: end.y + 4,
        },
      ];
    })
    .toSorted((a, b) => a.y - b.y);
  let lowest = area.bottom - 2;
  const bottomUp = labels.toReversed().map((label) => {
    const y = Math.min(label.y, lowest - (label.showsValue ? LINE_HEIGHT : 0));
    lowest = y - LINE_HEIGHT;
    // A label also clears the series that end at about the same height, but farther right.
    const near = labels.filter((other) => Math.abs(other.y - label.y) < 2 * LINE_HEIGHT);
    return { ...label, x: Math.max(...near.map(({ x }) => x)), y };
  });
  return bottomUp.toReversed();
}

/** Returns an axis's label and unit, such as `latency, ms`. */
export function axisTitle({ label, unit }: Axis): string {
  return unit === "" ? label : `${label}, ${unit}`;
}

/** Returns a series' value at exactly `x`, or null. A step series falls back to its last value before `x`. */
export function valueAt({ points, shape }: Series, x: number): number | null {
  const before = points.findLast(([at]) => at <= x);
  if (!before) return null;
  return before[0] === x || shape === "steps" ? before[1] : null;
}

export function formatNumber(value: number): string {
  const size = Math.abs(value);
  if (size !== 0 && size < 0.01) return value.toExponential(1);
  return String(Number(value.toFixed(size < 1 ? 3 : size < 10 ? 2 : size < 100 ? 1 : 0)));
}

function clamped(value: number, [low = 0, high = 0]: readonly number[]): number {
  return Math.min(high, Math.max(low, value));
}

function extent(axis: Axis, values: readonly number[], room: number): [number, number] {
  const low = axis.from ?? Math.min(...values, axis.to ?? Infinity) - room;
  const high = axis.to ?? Math.max(...values, axis.from ?? -Infinity) + room;
  if (!Number.isFinite(low) || !Number.isFinite(high)) return [0, 1];
  return low < high ? [low, high] : [low, low + 1];
}

function categoryTicks(names: readonly string[]): { readonly at: number; readonly text: string }[] {
  const every = Math.ceil(names.length / MAX_NAMES);
  return names.map((text, at) => ({ at, text })).filter(({ at }) => at % every === 0);
}
