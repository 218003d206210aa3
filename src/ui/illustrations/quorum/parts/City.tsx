/** The cities' landmarks, and the postcards that stand for a stored address. */
import { At, color, EDGE, hueOf, SCENERY, SURFACE, tint } from "../../kit/index.ts";

interface CityProps {
  readonly city: string;
  readonly x?: number;
  readonly y?: number;
  /** The width. */
  readonly size: number;
}

const arches = (y: number, xs: readonly number[]): string =>
  xs.map((x) => `M${x} ${y} v-4 a2 2 0 0 1 4 0 v4 Z`).join(" ");

/** Draws the Colosseum for Rome, mountains for Oslo, a beach for Lima, and a house for any other address. */
export function Landmark({ city, size, ...place }: CityProps) {
  const hue = hueOf(city);
  return (
    <At {...place} scale={size / 40}>
      <g strokeWidth={Math.min(1.2, 80 / size)} style={{ stroke: EDGE, fill: tint(hue, 0.55) }}>
        {city === "Rome" ? (
          <>
            <path d="M-18 13 V-11 Q-8 -14 3 -13 L8 -6 L18 -4 V13 Z M-18 3 H18" />
            <path
              d={`${arches(13, [-15, -8.5, -2, 4.5, 11])} ${arches(0, [-15, -8.5, -2])}`}
              style={{ fill: SURFACE }}
            />
          </>
        ) : city === "Oslo" ? (
          <>
            <path d="M0 13 L10 -5 L20 13 Z" />
            <path d="M-20 13 L-5 -14 L11 13 Z" />
            <path
              d="M-10.5 -4 L-5 -14 L1 -4 L-2.5 -6 L-5 -2.5 L-7.5 -6 Z"
              style={{ fill: SURFACE }}
            />
          </>
        ) : city === "Lima" ? (
          <>
            <path d="M-19 13 Q0 2 19 13 Z M-1 8 L2 -5" style={{ fill: SCENERY.sand }} />
            <path d="M-13 -6 Q5 -22 17 0 Z" />
          </>
        ) : (
          <>
            <path d="M-12 13 V-2 H12 V13 Z M-3 13 V4 H3 V13" style={{ fill: SURFACE }} />
            <path d="M-17 -1 L0 -14 L17 -1 Z" />
          </>
        )}
      </g>
    </At>
  );
}

/** Draws a city on a card that is three quarters as high as it is wide. */
export function Postcard({ city, size, ...place }: CityProps) {
  const hue = hueOf(city);
  return (
    <At {...place}>
      <rect
        x={-size / 2}
        y={-0.375 * size}
        width={size}
        height={0.75 * size}
        rx={4}
        strokeWidth={1.8}
        style={{ fill: tint(hue, 0.14), stroke: color(hue) }}
      />
      <Landmark city={city} size={0.82 * size} />
    </At>
  );
}
