/** The final challenge's plan: Bo's coming heartbeats, and the three storms that will destroy some of them. */
import { At, Chip, Emblem, Handle, SCENERY, Text, tint, useEnvironment } from "../../kit/index.ts";
import { Heart } from "./Scenery.tsx";

/** For each timing in `final-challenge.md`, the first heartbeat that each storm destroys. */
const STARTS = [
  [2, 6, 10],
  [2, 14, 26],
  [18, 22, 26],
] as const;
/** Bo sends one heartbeat at each of these seconds. */
const BEATS = Array.from({ length: 29 }, (_, i) => i + 1);
/** The most heartbeats that a plan can destroy, which matches the first round's check. */
const BUDGET = 6;

export function Outages({ width, height }: { readonly width: number; readonly height: number }) {
  const { plan } = useEnvironment();
  const isWide = width > 500;
  const [pitch, size] = [width / 30, isWide ? 17 : 13];
  // The first three questions set the storms' lengths, and the fourth sets their timing.
  const storms = STARTS[plan?.[3] ?? 0]!.map((start, i) => {
    const setting = `storm ${i + 1}`;
    return { start, setting, length: 1 + (plan?.[i] ?? 0) };
  });
  const total = storms.reduce((sum, { length }) => sum + length, 0);
  const [top, hearts, grips] = [0.14 * height, 0.55 * height, 0.72 * height];
  return (
    <>
      <rect width={width} height={height} style={{ fill: SCENERY.paper }} />
      <Text x={6 * pitch - 18} y={top} anchor="end" text="When?" size={size} />
      <Chip
        x={width - 6}
        y={top}
        anchor="end"
        text={`${total} of ${BUDGET}${isWide ? " heartbeats" : ""}`}
        hue={total > BUDGET ? "bad" : "purple"}
        size={size}
      />
      {storms.map(({ start, setting, length }) => (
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
          <Handle setting={setting} at={(extra) => [(extra + 1) * pitch, grips]} />
        </At>
      ))}
      {BEATS.map((second) => (
        <At key={second} x={second * pitch} y={hearts}>
          <Heart
            size={0.85 * pitch}
            isLost={storms.some(({ start, length }) => second >= start && second < start + length)}
          />
          {second % 5 === 0 && <Text y={0.37 * height} text={`${second} s`} size={13} hue="gray" />}
        </At>
      ))}
      <Handle setting="timing" at={(i) => [STARTS[i]![1] * pitch, top]} />
    </>
  );
}
