/** Two clocks run a race. Each one's distance is its reading, so the gap between them is the skew. */
import {
  At,
  Chip,
  color,
  EDGE,
  SCENERY,
  Scenery,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Hue,
} from "../../kit/index.ts";
import { Face } from "./Face.tsx";
import type { Props } from "./places.ts";
import { readingOf, readout } from "./Shop.tsx";

/** The track's length, the readings at which the skew is measured, and the time for two strides, in simulated µs. */
const [LENGTH, CHECKPOINTS, STRIDE] = [33e6, [10e6, 20e6, 30e6], 5e6];

interface RunnerProps {
  readonly reading: number;
  readonly radius: number;
  readonly hue: Hue;
}

/** Draws an alarm clock with legs, which stands on its origin. */
function Runner({ reading, radius, hue }: RunnerProps) {
  const swing = 34 * Math.cos((2 * Math.PI * reading) / STRIDE);
  return (
    <g transform={`scale(${radius / 36}) translate(0 -66)`}>
      <g strokeLinecap="round" strokeLinejoin="round" style={{ stroke: EDGE, fill: color(hue) }}>
        {[-1, 1].map((side) => (
          <g key={side}>
            <path
              d="M-15 -41 a15 14 0 0 1 30 0 Z"
              transform={`rotate(${side * 33})`}
              strokeWidth={2.5}
            />
            <g transform={`translate(0 24) rotate(${side * swing})`}>
              <path d="M0 0 L4 20 L0 36" strokeWidth={5} style={{ fill: "none" }} />
              <path d="M-5 33 h9 q14 2 14 10 h-23 Z" strokeWidth={2} />
            </g>
          </g>
        ))}
      </g>
      <Face radius={36} reading={reading} from={reading} hue={hue} />
    </g>
  );
}

export function Race({ facts, width, height, time }: Props) {
  const { nodeOf } = useEnvironment();
  const [size, margin, radius] = width > 500 ? [20, 66, 0.08 * height] : [13, 42, 0.065 * height];
  const xOf = (reading: number) =>
    margin + (width - 2 * margin) * Math.max(0, Math.min(1, reading / LENGTH));
  const [fast, steady] = facts.shops.map(({ id }) => id) as [string, string];
  const readingAt = (id: string, at: number) => readingOf(nodeOf(id)?.clock, at);
  const skewAt = (at: number) => Math.max(0, readingAt(fast, at) - readingAt(steady, at));
  const passed = CHECKPOINTS.filter((at) => at <= time);
  const runners = [
    { id: fast, hue: "orange", pace: "ticks too fast", ground: 0.4, label: 0.07 },
    { id: steady, hue: "blue", pace: "keeps true time", ground: 0.76, label: 0.94 },
  ] as const;
  return (
    <>
      <Scenery width={width} height={height} fill={SCENERY.sky} />
      <Scenery y={0.28 * height} width={width} height={0.72 * height} fill={SCENERY.grass} />
      <rect y={0.8 * height} width={width} height={0.2 * height} style={{ fill: SCENERY.paper }} />
      {runners.map(({ id, ground }) => (
        <rect
          key={id}
          x={-4}
          y={(ground - 0.08) * height}
          width={width + 8}
          height={0.12 * height}
          strokeWidth={3}
          style={{ fill: SCENERY.stone, stroke: SURFACE }}
        />
      ))}
      {[0, ...CHECKPOINTS].map((at) => (
        <At key={at} x={xOf(at)}>
          <path
            d={`M0 ${0.32 * height} V${0.8 * height}`}
            strokeWidth={3}
            style={{ stroke: SURFACE }}
          />
          <Text y={0.84 * height} text={`${at / 1e6} s`} size={Math.max(13, size - 4)} hue="gray" />
        </At>
      ))}
      {[...passed, time].map((at, i) => (
        <rect
          key={i}
          x={xOf(at)}
          y={0.32 * height}
          width={xOf(at + skewAt(at)) - xOf(at)}
          height={0.48 * height}
          style={{ fill: tint("orange", 0.6) }}
        />
      ))}
      {passed.map((at) => (
        <Chip
          key={at}
          x={xOf(at + skewAt(at) / 2)}
          y={0.455 * height}
          text={`skew: ${Math.round(skewAt(at) / 1e5) / 10} s`}
          size={size}
          hue="orange"
          look="solid"
        />
      ))}
      {runners.map(({ id, hue, pace, ground, label }) => {
        const reading = readingAt(id, time);
        return (
          <g key={id}>
            <g transform={`translate(${xOf(reading)} ${ground * height})`}>
              <Runner reading={reading} radius={radius} hue={hue} />
            </g>
            <Text
              x={14}
              y={label * height}
              anchor="start"
              text={`${id}’s clock ${pace}`}
              size={size + 2}
              weight={800}
              hue={hue}
            />
            <Chip
              x={width - margin}
              y={label * height}
              text={readout(reading)}
              size={size + 3}
              hue={hue}
              look="solid"
            />
          </g>
        );
      })}
    </>
  );
}
