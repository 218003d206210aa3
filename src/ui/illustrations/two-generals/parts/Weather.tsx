/** The sky's reaction to a battle. Each drawing fills a sky of the given size. */
import { At, color, type Hue } from "../../kit/index.ts";

interface SkyProps {
  readonly width: number;
  readonly height: number;
}

/** Each burst has a position and a radius, as fractions of the sky's size, and a color. */
const BURSTS: readonly (readonly [x: number, y: number, radius: number, hue: Hue])[] = [
  [0.09, 0.22, 0.17, "cyan"],
  [0.25, 0.45, 0.2, "orange"],
  [0.75, 0.45, 0.2, "good"],
  [0.91, 0.22, 0.17, "indigo"],
];
const RAYS = Array.from({ length: 12 }, (_, i) => 30 * i);

export function Fireworks({ width, height }: SkyProps) {
  return BURSTS.map(([x, y, radius, hue]) => (
    <At key={x} x={x * width} y={y * height} scale={(radius * Math.min(height, width / 3)) / 40}>
      <g strokeWidth={3.5} style={{ stroke: color(hue) }}>
        {RAYS.map((angle, i) => (
          <path
            key={angle}
            d={i % 2 === 0 ? "M0 -11 V-31 M0 -39 v-1" : "M0 -17 V-25 M0 -32 v-1"}
            transform={`rotate(${angle})`}
          />
        ))}
      </g>
    </At>
  ));
}

const CLOUDS = [0.04, 0.2, 0.37, 0.63, 0.8, 0.96];
const DROPS = "M-30 26 l-5 14 M-4 32 l-5 14 M24 26 l-5 14 M-22 58 l-5 14 M8 64 l-5 14";

export function Rainclouds({ width, height }: SkyProps) {
  return CLOUDS.map((x, i) => (
    <At key={x} x={x * width} y={(i % 2 === 0 ? 0.13 : 0.2) * height} scale={width / 660}>
      <path d={DROPS} strokeWidth={2} style={{ stroke: "light-dark(#dfe6f0, #66748a)" }} />
      <path
        d="M-38 18 a17 17 0 0 1 2 -34 a27 27 0 0 1 50 -8 a20 20 0 0 1 27 12 a15 15 0 0 1 0 30 Z"
        style={{ fill: "light-dark(#5d6678, #363c49)" }}
      />
    </At>
  ));
}
