import { At } from "./At.tsx";
import { color, type Hue } from "./colors.ts";
import { Mark } from "./Props.tsx";
import { Chip } from "./Text.tsx";

export type Point = readonly [x: number, y: number];

/**
 * Returns the point at the fraction `t` of an arrow's length. `bend` is how far the arrow's middle is from the straight
 * line, toward the left of its direction of travel.
 */
export function along(from: Point, to: Point, t: number, bend = 0): Point {
  const [dx, dy] = [to[0] - from[0], to[1] - from[1]];
  const offset = (4 * t * (1 - t) * bend) / (Math.hypot(dx, dy) || 1);
  return [from[0] + t * dx + offset * dy, from[1] + t * dy - offset * dx];
}

interface ArrowProps {
  readonly from: Point;
  readonly to: Point;
  readonly bend?: number;
  readonly hue?: Hue | undefined;
  readonly width?: number;
  readonly isDashed?: boolean;
  /** How far the arrow stays from each of its two points, so that it can run between the centers of two shapes. */
  readonly gap?: number;
  /** How much of the arrow to draw, from 0 to 1. */
  readonly progress?: number;
  /** Ends the arrow in a red cross instead of a head. Use `progress` to say where. */
  readonly isLost?: boolean;
  readonly label?: string | undefined;
  /** Where the label sits, as a fraction of the whole arrow. */
  readonly labelAt?: number;
}

const SEGMENTS = 20;

/** Draws a straight or curved arrow. */
export function Arrow(props: ArrowProps) {
  const { from, to, bend = 0, hue = "gray", width = 2.5, gap = 0, progress = 1, label } = props;
  const length = Math.hypot(to[0] - from[0], to[1] - from[1], 2 * bend) || 1;
  const at = (t: number): Point => along(from, to, t, bend);
  const start = Math.min(0.5, gap / length);
  const end = start + (1 - 2 * start) * Math.max(0, Math.min(1, progress));
  const fullHead = 5 + 1.8 * width;
  // A growing arrow's head starts small, so that it doesn't stick out behind the start.
  const head = progress < 1 ? Math.min(fullHead, (end - start) * length) : fullHead;
  // The line stops inside the head, so that the tip stays sharp.
  const neck = props.isLost ? end : Math.max(start, end - (0.8 * head) / length);
  const line = Array.from({ length: SEGMENTS + 1 }, (_, i) =>
    at(start + ((neck - start) * i) / SEGMENTS),
  );
  const [tip, base] = [at(end), at(end - head / length)];
  const angle = (180 / Math.PI) * Math.atan2(tip[1] - base[1], tip[0] - base[0]);
  const [x, y] = at(props.labelAt ?? 0.5);
  return (
    <g>
      <polyline
        points={line.join(" ")}
        strokeWidth={width}
        strokeDasharray={props.isDashed ? `${2 * width} ${2.4 * width}` : undefined}
        style={{ fill: "none", stroke: color(hue) }}
      />
      {props.isLost ? (
        <g transform={`translate(${tip.join(" ")})`}>
          <Mark kind="cross" size={16} />
        </g>
      ) : (
        <path
          d={`M0 0 L${-head} ${-0.5 * head} L${-head} ${0.5 * head} Z`}
          transform={`translate(${tip.join(" ")}) rotate(${angle})`}
          style={{ fill: color(hue) }}
        />
      )}
      {label !== undefined && (
        <At x={x} y={y}>
          <Chip text={label} hue={hue} size={13} />
        </At>
      )}
    </g>
  );
}
