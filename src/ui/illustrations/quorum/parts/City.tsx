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

/** Draws the trees and houses behind a landmark of this size, which stands on the origin. */
export function Outskirts({ city, size }: CityProps) {
  return (
    <At scale={size / 40}>
      <g strokeWidth={0.7} style={{ stroke: EDGE, fill: tint("green", 0.6) }}>
        {city === "Rome" && (
          <>
            <path d="M-24 0 q-5 -10 0 -24 q5 14 0 24 Z M-31 0 q-4 -8 0 -18 q4 10 0 18 Z" />
            <path
              d="M12 0 V-20 a8 9 0 0 1 16 0 V0 Z M12 -20 H28 M20 -29 v-4 M16 -16 v11 M20 -16 v11 M24 -16 v11"
              style={{ fill: SCENERY.sand }}
            />
          </>
        )}
        {city === "Oslo" && (
          <>
            <path d="M-31 0 l4 -8 h-2 l5 -10 l5 10 h-2 l4 8 Z" />
            <path
              d="M19 0 V-22 l9 -9 l9 9 V0 Z M17 -20 l11 -11 l11 11"
              style={{ fill: SCENERY.velvet }}
            />
          </>
        )}
        {city === "Lima" && (
          <>
            <path d="M-25 0 q3 -13 0 -25 h2 q4 12 2 25 Z" style={{ fill: SCENERY.wood }} />
            <path d="M-24 -25 q-8 -3 -12 4 q1 -11 12 -6 q-2 -8 -8 -7 q8 -4 9 6 q9 -6 12 4 q-6 -4 -13 -1 Z" />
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
