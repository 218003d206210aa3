/** The landscape and the signs that the saga's pictures share. */
import { At, Chip, color, EDGE, SCENERY, Scenery, SURFACE, type Hue } from "../../kit/index.ts";

interface LandProps {
  readonly width: number;
  readonly height: number;
  /** The height at which the services stand. */
  readonly ground: number;
}

export function Land({ width, height, ground }: LandProps) {
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.sky} />
      <path
        d={`M0 ${ground - 24} Q${width / 4} ${ground - 56} ${width / 2} ${ground - 28} T${width} ${ground - 34} V${height} H0 Z`}
        style={{ fill: SCENERY.grass }}
      />
    </>
  );
}

interface SignProps {
  readonly text: string;
  readonly hue: Hue;
  readonly size: number;
  readonly x?: number;
  readonly y: number;
}

/** Draws a sign that hangs from a nail, a little crooked. */
export function Sign({ text, hue, size, ...place }: SignProps) {
  return (
    <At {...place} rotate={-6}>
      <path
        d={`M${-1.3 * size} ${-0.7 * size} L0 ${-1.5 * size} L${1.3 * size} ${-0.7 * size}`}
        strokeWidth={1.5}
        style={{ fill: "none", stroke: EDGE }}
      />
      <circle cy={-1.5 * size} r={2.5} style={{ fill: color("ink"), stroke: SURFACE }} />
      <Chip text={text} hue={hue} size={size} />
    </At>
  );
}
