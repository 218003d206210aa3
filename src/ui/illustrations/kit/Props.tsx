/** Small objects that many pictures need. Each is centered on its place. */
import type { SyntheticEvent } from "react";
import { readSvg } from "../../../loading/download.ts";
import { At, type Place } from "./At.tsx";
import { color, EDGE, shade, SURFACE, tint, type Hue } from "./colors.ts";
import { useEnvironment } from "./drawing.ts";

interface Sized extends Place {
  /** The width, in the drawing's units. */
  readonly size?: number;
}

const MARKS = {
  check: { hue: "good", path: "M-4.5 0 L-1.5 3.5 L4.5 -3.5" },
  cross: { hue: "bad", path: "M-3.5 -3.5 L3.5 3.5 M3.5 -3.5 L-3.5 3.5" },
  alert: { hue: "bad", path: "M0 -5 L0 1 M0 4.8 L0 5" },
  waiting: { hue: "warning", path: "M0 -5 L0 0 L4 2" },
  unknown: { hue: "gray", path: "M-3 -2.5 C-3 -7 5 -6 2.5 -1.5 L0 1 M0 4.8 L0 5" },
} as const;

/** Draws a round sign, such as a check mark. */
export function Mark({ kind, size = 20, ...place }: Sized & { readonly kind: keyof typeof MARKS }) {
  const { hue, path } = MARKS[kind];
  return (
    <At {...place} scale={size / 20}>
      <circle r={10} strokeWidth={1.5} style={{ fill: color(hue), stroke: SURFACE }} />
      <path data-mark={kind} d={path} strokeWidth={2.4} style={{ fill: "none", stroke: SURFACE }} />
    </At>
  );
}

export function Envelope({ hue = "blue", size = 22, ...place }: Sized & { readonly hue?: Hue }) {
  return (
    <At {...place} scale={size / 22}>
      <g strokeWidth={1.6} style={{ fill: tint(hue, 0.3), stroke: shade(hue) }}>
        <rect x={-11} y={-7.5} width={22} height={15} rx={2.5} />
        <path d="M-10 -6 L0 2 L10 -6" fill="none" />
      </g>
    </At>
  );
}

export function Crown({ size = 30, isGray, ...place }: Sized & { readonly isGray?: boolean }) {
  return (
    <At {...place} scale={size / 34}>
      <path
        d="M-14 9 L-17 -6 L-8 1 L0 -10 L8 1 L17 -6 L14 9 Z"
        strokeWidth={1.8}
        style={
          isGray
            ? { fill: tint("gray", 0.4), stroke: color("gray") }
            : { fill: "var(--star)", stroke: color("warning") }
        }
      />
    </At>
  );
}

interface TimerProps extends Sized {
  /** The fraction of the time that is left, from 0 to 1. */
  readonly left: number;
  readonly hue?: Hue;
}

/** Draws a stopwatch whose colored wedge shrinks as time runs out. */
export function Timer({ left, hue = "orange", size = 30, ...place }: TimerProps) {
  const share = Math.max(0, Math.min(1, left));
  return (
    <At {...place} scale={size / 30}>
      <g strokeWidth={2} style={{ fill: SURFACE, stroke: EDGE }}>
        <path d="M-4 -19 L4 -19 M0 -19 L0 -14" />
        <circle r={14} />
      </g>
      <circle
        r={5.5}
        pathLength={1}
        strokeWidth={11}
        strokeLinecap="butt"
        strokeDasharray={`${share} 1`}
        transform="rotate(-90)"
        style={{ fill: "none", stroke: color(hue) }}
      />
    </At>
  );
}

/** Draws a picture from `public/emblems/`. A child's story can swap it through `childNames`. */
export function Emblem({ name, size = 32, ...place }: Sized & { readonly name: string }) {
  const href = useEnvironment().emblemUrl(name);
  return (
    <At {...place}>
      <image
        key={href}
        href={href}
        onError={reload}
        x={-size / 2}
        y={-size / 2}
        width={size}
        height={size}
      />
    </At>
  );
}

/** Hides an emblem that was lost, and shows it once another download succeeds. */
function reload({ currentTarget: { href, style } }: SyntheticEvent<SVGImageElement>): void {
  style.visibility = "hidden";
  if (href.baseVal.startsWith("data:")) return;
  const show = (url: string): void => {
    href.baseVal = url;
    style.visibility = "";
  };
  readSvg(href.baseVal).then(show, () => undefined);
}

interface Area {
  /** The top left corner. */
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** Draws a rounded area. Without a hue, it's white with a body's outline. */
export function Panel({
  hue,
  isDashed,
  ...area
}: Area & { readonly hue?: Hue | undefined; readonly isDashed?: boolean }) {
  const paint = hue
    ? { fill: tint(hue, 0.1), stroke: color(hue) }
    : { fill: SURFACE, stroke: EDGE };
  return (
    <rect
      {...area}
      rx={10}
      strokeWidth={1.8}
      strokeDasharray={isDashed ? "6 5" : undefined}
      style={paint}
    />
  );
}
