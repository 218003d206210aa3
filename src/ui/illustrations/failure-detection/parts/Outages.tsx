/** The final challenge's plan: Bo's coming heartbeats, and the three storms that will destroy some of them. */
import { At, Chip, Emblem, Handle, SCENERY, Text, tint, useEnvironment } from "../../kit/index.ts";
import { Heart } from "./Scenery.tsx";

/** For each timing in `final-challenge.md`, the first heartbeat that each storm destroys. */
const STARTS = [
  [2, 6, 10],
  [2, 14, 26],
  [18, 22, 26],
] as const;
const TIMINGS = ["early", "spread", "late"];
/** Bo sends one heartbeat at each of these seconds. */
const BEATS = Array.from({ length: 29 }, (_, i) => i + 1);
/** The most heartbeats that a plan can destroy, which matches the second round's check. */
export const BUDGET = 6;

function forecastOf(plan: readonly number[] | undefined) {
  // The first three questions set the storms' lengths, and the fourth sets their timing.
  const storms = STARTS[plan?.[3] ?? 0]!.map((start, i) => {
    const setting = `storm ${i + 1}`;
    return { start, setting, length: 1 + (plan?.[i] ?? 0) };
  });
  const total = storms.reduce((sum, { length }) => sum + length, 0);
  return { storms, total, timing: TIMINGS[plan?.[3] ?? 0]! };
}

export function describeOutages(plan: readonly number[]): string {
  const { storms, total } = forecastOf(plan);
  const losses = storms.map(({ start, length }) => `${length} starting at ${start} s`);
  return `Three storms will destroy ${total} of Bo’s heartbeats: ${losses.join(", ")}. The limit is ${BUDGET}.`;
}

export function Outages({ width, height }: { readonly width: number; readonly height: number }) {
  const { plan, dialFor } = useEnvironment();
  const isWide = width > 500;
  const [pitch, size] = [width / 30, isWide ? 17 : 13];
  const { storms, total, timing } = forecastOf(plan);
  const [top, hearts, grips] = [0.14 * height, 0.55 * height, 0.72 * height];
  return (
    <>
      <rect width={width} height={height} style={{ fill: SCENERY.paper }} />
      {dialFor("timing") && (
        <Text
          x={6 * pitch - 18}
          y={top}
          anchor="end"
          text={`${isWide ? "When: " : ""}${timing}`}
          size={isWide ? 15 : 13}
        />
      )}
      {/* The limit arrives in the round that unlocks storm 2. */}
      {dialFor("storm 2") && (
        <Chip
          x={width - 6}
          y={top}
          anchor="end"
          text={`${total} of ${BUDGET}${isWide ? " heartbeats" : ""}`}
          hue={total > BUDGET ? "bad" : "purple"}
          size={size}
        />
      )}
      {storms.map(({ start, setting, length }, i) => (
        <At key={setting} x={(start - 0.5) * pitch}>
          <rect
            y={0.38 * height}
            width={length * pitch}
            height={0.34 * height}
            rx={5}
            style={{ fill: tint("blue", 0.22) }}
          />
          <Emblem
            name="cloud-with-lightning"
            x={(length * pitch) / 2}
            y={0.36 * height}
            size={(0.2 + 0.035 * length) * height}
          />
          {isWide && (
            <Chip
              x={(length * pitch) / 2}
              y={0.32 * height}
              text={`${i + 1}`}
              hue="blue"
              look="solid"
              size={13}
            />
          )}
          <Text
            x={pitch}
            y={0.91 * height}
            text={isWide ? `${length + 1} s gap` : `${length} ♥`}
            size={size}
            hue={dialFor(setting) ? "blue" : "gray"}
          />
          <Handle setting={setting} at={(extra) => [(extra + 1) * pitch, grips]} />
        </At>
      ))}
      {BEATS.map((second) => (
        <At key={second} x={second * pitch} y={hearts}>
          <Heart
            size={0.85 * pitch}
            isLost={storms.some(({ start, length }) => second >= start && second < start + length)}
          />
        </At>
      ))}
      <Handle setting="timing" at={(i) => [STARTS[i]![1] * pitch, top]} />
    </>
  );
}
