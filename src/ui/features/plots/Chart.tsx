import type { CSSProperties, PointerEvent } from "react";
import type { Plot, Series } from "../../../worker/messages/plots.ts";
import { axisTitle, layOutChart, endLabels, FRAMES, type Variant } from "./chart.ts";
import styles from "./Chart.module.css";

/**
 * The two heights at which a vertical marker's label can sit above the plot. Neighboring labels alternate between them
 * to avoid overlapping.
 */
const MARKER_ROWS = [11, 25];

/** The order in which each chart variant assigns the theme's numbered colors to its series. */
const PALETTES: Record<Variant, readonly number[]> = {
  panel: [1, 2, 3, 4, 5, 6, 7, 8],
  figure: [1, 4, 2, 3, 6, 8, 7, 5],
};

/** A labeled vertical line. */
export interface Marker {
  /** The position, in the units of the x-axis. */
  readonly at: number;
  readonly text: string;
}

interface ChartProps {
  readonly plot: Plot;
  readonly variant: Variant;
  readonly markers?: readonly Marker[];
  /** The x value at which to draw the cursor. */
  readonly pointed?: number | null;
  /**
   * Called with the x value of the data point nearest to the pointer, or with null when the pointer leaves the chart.
   */
  readonly onPoint?: (x: number | null) => void;
}

/** Draws a plot's axes and series as SVG. */
export function Chart({ plot, variant, markers = [], pointed = null, onPoint }: ChartProps) {
  const { width, height, area, maxTicks } = FRAMES[variant];
  const chart = layOutChart(plot, area);
  const isFigure = variant === "figure";
  // In a lesson figure, a time axis has no title. Each tick label includes the unit instead.
  const unitOnTicks = isFigure && plot.x.unit === "s";
  const tickStep = Math.ceil(chart.xTicks.length / maxTicks);
  const labels = isFigure ? endLabels(chart.series, area) : [];
  const summary = labels.map(({ series, value }) => `${series.label} ${value}`).join(", ");
  const point = (event: PointerEvent<SVGSVGElement>): void => {
    const box = event.currentTarget.getBoundingClientRect();
    onPoint?.(chart.nearest(((event.clientX - box.left) / box.width) * width));
  };
  return (
    <svg
      className={`${styles.chart} ${styles[variant]}`}
      viewBox={`0 0 ${width} ${height}`}
      role="img"
      aria-label={isFigure ? `${plot.title}: ${summary}` : plot.title}
      onPointerMove={point}
      onPointerDown={point}
      onPointerLeave={() => onPoint?.(null)}
    >
      <g className={styles.axes} aria-hidden="true">
        {chart.yTicks.map(({ at, text }) => (
          <g key={text}>
            <line x1={area.left} x2={area.right} y1={at} y2={at} />
            <text x={area.left - 6} y={at} dy="0.34em" textAnchor="end">
              {text}
            </text>
          </g>
        ))}
        {!isFigure && (
          <line
            className={styles.baseline}
            x1={area.left}
            x2={area.right}
            y1={area.bottom}
            y2={area.bottom}
          />
        )}
        {chart.xTicks
          .filter((_, i) => i % tickStep === 0)
          .map(({ at, text }) => (
            <text key={text} x={at} y={area.bottom + 16} textAnchor="middle">
              {unitOnTicks ? `${text} s` : text}
            </text>
          ))}
        <text className={styles.title} x={isFigure ? 0 : 6} y={isFigure ? 10 : height - 3}>
          {isFigure ? axisTitle(plot.y) : `↑ ${axisTitle(plot.y)}`}
        </text>
        {!unitOnTicks && (
          <text className={styles.title} x={area.right} y={height - 3} textAnchor="end">
            {isFigure ? plot.x.label : axisTitle(plot.x)}
          </text>
        )}
      </g>
      {markers.map(({ at, text }, i) => {
        const top = area.top - MARKER_ROWS[i % MARKER_ROWS.length]!;
        return (
          <g key={`${at} ${text}`} className={styles.marker}>
            <line x1={chart.x(at)} x2={chart.x(at)} y1={top} y2={area.bottom} />
            <text x={chart.x(at) + 4} y={top + 8}>
              {text}
            </text>
          </g>
        );
      })}
      {chart.series.map(({ series, path, fill, points, bars, end }, i) => (
        <g
          key={series.id}
          data-kind={series.kind}
          className={styles.series}
          style={seriesStyle(series, i, variant)}
        >
          {isFigure && fill !== null && series.kind !== "published" && (
            <path className={styles.fill} d={fill} />
          )}
          {path !== null && <path d={path} />}
          {isFigure && end && series.kind !== "published" && bars.length === 0 && (
            <circle className={styles.latest} cx={end.x} cy={end.y} r={4} />
          )}
          {points.map(({ x, y }) => (
            <circle key={x} cx={x} cy={y} r={isFigure ? 4 : 3} />
          ))}
          {bars.map((bar) => (
            <rect key={bar.x} {...bar} rx={2} />
          ))}
        </g>
      ))}
      {labels.map(({ series, index, value, showsValue, x, y }) => (
        <text
          key={series.id}
          className={styles.label}
          style={seriesStyle(series, index, variant)}
          x={x}
          y={y}
        >
          {series.label}
          {showsValue && (
            <tspan x={x} dy="1.1em">
              {plot.y.unit === "%" ? `${value}%` : value}
            </tspan>
          )}
        </text>
      ))}
      {pointed !== null && (
        <g className={styles.marker}>
          <line x1={chart.x(pointed)} x2={chart.x(pointed)} y1={area.top} y2={area.bottom} />
        </g>
      )}
    </svg>
  );
}

/** Returns a style that sets `--color` for the series at `index`. Published data is gray, so measurements stand out. */
export function seriesStyle(
  { kind, tone }: Series,
  index: number,
  variant: Variant,
): CSSProperties {
  const palette = PALETTES[variant];
  let color = kind === "published" ? "ink-3" : `term-${palette[index % palette.length]}`;
  if (variant === "figure" && tone !== undefined) color = tone === "plain" ? "ink-3" : tone;
  return { ["--color" as string]: `var(--${color})` };
}
