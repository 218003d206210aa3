/** The valley's sky, hills, and road. */
import type { Valley } from "../../../../protocols/two-generals/valley.ts";
import { SCENERY, Scenery, useEnvironment, type PictureProps } from "../../kit/index.ts";
import { weatherOf } from "./verdict.ts";
import { Fireworks, Rainclouds } from "./Weather.tsx";

const GLOOM = "light-dark(#98a1b3, #1b1e26)";
const SKIES = { night: SCENERY.night, calm: SCENERY.dawn, fireworks: SCENERY.sky, rain: GLOOM };

interface LandscapeProps extends PictureProps<Valley> {
  /** Where the armies stand, measured from the top. */
  readonly field: number;
  /** Where the messengers run, measured from the top. */
  readonly road: number;
}

export function Landscape({ facts, width, height, time, field, road }: LandscapeProps) {
  const weather = weatherOf(facts, useEnvironment().isChallenge === true);
  const late = Math.max(0, Math.min(1, (time - facts.dusk) / (facts.dawn - facts.dusk)));
  const [top, low] = [field - 0.16 * height, field - 0.07 * height];
  const ground = (fill: string) => ({
    fill: weather === "rain" ? `color-mix(in srgb, ${fill} 45%, ${GLOOM})` : fill,
  });
  // A timeline covers the sky, so only the sky's color shows the weather.
  const shown = facts.trips ? null : weather;
  return (
    <>
      <Scenery width={width} height={height} fill={SKIES[weather]} />
      {shown === "night" && (
        <path
          d="M6 -15 A16 16 0 1 0 14 8 A13 13 0 0 1 6 -15"
          transform={`translate(${width * (0.18 + 0.12 * late)} ${0.22 * height})`}
          style={{ fill: "var(--star)" }}
        />
      )}
      {shown === "calm" && (
        <circle
          cx={0.8 * width}
          cy={0.15 * height}
          r={0.075 * height}
          style={{ fill: `light-dark(${SCENERY.sun}, var(--star))` }}
        />
      )}

      {shown === "fireworks" && <Fireworks width={width} height={field} />}
      {shown === "rain" && <Rainclouds width={width} height={field} />}

      <path
        d={`M0 ${top} Q${0.16 * width} ${top - 30} ${0.34 * width} ${low} H${0.66 * width} Q${0.84 * width} ${top - 30} ${width} ${top} V${height} H0 Z`}
        style={ground(SCENERY.hill)}
      />
      <path
        d={`M0 ${field - 8} Q${width / 2} ${field - 26} ${width} ${field - 8} V${height} H0 Z`}
        style={ground(SCENERY.grass)}
      />
      <path
        d={`M40 ${road - 4} H${width - 40}`}
        strokeWidth={26}
        style={{ stroke: SCENERY.sand }}
      />
    </>
  );
}
