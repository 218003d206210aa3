/** The final challenge's storm cloud, and a parked helicopter for each false alarm that it caused. */
import type { Mountain } from "../../../../protocols/failure-detection/mountain.ts";
import { At, Chip, EDGE, Emblem, tint } from "../../kit/index.ts";
import { BUDGET } from "./Outages.tsx";
import { CLOUD, Helicopter } from "./Scenery.tsx";

/** The challenge has three outages, so the meadow has room for three helicopters. */
const SPOTS = 3;

interface StormProps {
  readonly facts: Mountain;
  readonly width: number;
  readonly ground: number;
}

export function Storm({ facts, width, ground }: StormProps) {
  const isWide = width > 500;
  const size = isWide ? 84 : 34;
  const mistakes = facts.opinion.slice(0, -1).filter(({ state }) => state === "suspects");
  const lost = facts.beats.filter(({ isLost }) => isLost).length;
  const mouth = lost > BUDGET ? "M-18 22 q15 -16 32 0" : "M-18 14 q15 16 32 -2";
  return (
    <>
      <At x={width / 2} y={0.15 * ground} scale={isWide ? 0.85 : 0.6}>
        {facts.beats.at(-1)?.isLost && <Emblem name="high-voltage" y={58} size={64} />}
        <g stroke={EDGE} strokeWidth={3}>
          <path d={CLOUD} style={{ fill: tint("gray", 0.5) }} />
          <path d={`M-24 -14 l14 6 M18 -14 l-14 6 M-15 -2 v5 M9 -2 v5 ${mouth}`} fill="none" />
        </g>
      </At>
      {lost > BUDGET && (
        <Chip
          x={width / 2}
          y={0.15 * ground + (isWide ? 52 : 36)}
          text={`Foul! ${lost} lost, limit ${BUDGET}`}
          hue="bad"
          look="solid"
          size={isWide ? 19 : 13}
        />
      )}
      {mistakes.slice(0, SPOTS).map(({ from }, i) => (
        <At key={from} x={0.3 * width + 1.1 * size * i} y={ground - 12 - 0.26 * size}>
          <Helicopter size={size} />
        </At>
      ))}
    </>
  );
}
