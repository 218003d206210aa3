/** The values, as fruit. */
import { At, color, EDGE, Emblem, hueOf, shade, tint } from "../../kit/index.ts";

interface FruitProps {
  readonly value: string;
  readonly x?: number;
  readonly y?: number;
  readonly size: number;
}

const FIG = "M-2 -19 h5 C3 -8 16 -6 16 6 C16 22 -16 22 -16 6 C-16 -6 -2 -8 -2 -19 Z";
const SEEDS = [
  [-4, 6],
  [4, 6],
  [0, 1],
  [0, 10],
] as const;

/** Draws a kiwi, a fig, or any other value as a round fruit in its color. */
export function Fruit({ value, size, ...place }: FruitProps) {
  if (value === "kiwi") return <Emblem name="kiwi-fruit" size={size} {...place} />;
  const hue = hueOf(value);
  return (
    <At {...place} scale={size / 40}>
      <g strokeWidth={1.5} style={{ fill: shade(hue), stroke: EDGE }}>
        {value === "fig" ? (
          <>
            <path d={FIG} />
            <path
              d={FIG}
              transform="translate(0 3) scale(0.66)"
              stroke="none"
              style={{ fill: tint(hue, 0.35) }}
            />
            {SEEDS.map(([x, y]) => (
              <circle key={`${x} ${y}`} cx={x} cy={y} r={1.4} stroke="none" />
            ))}
          </>
        ) : (
          <>
            <circle cy={3} r={15} style={{ fill: color(hue) }} />
            <path d="M0 -11 q2 -11 14 -8 q-4 10 -14 8 Z" style={{ fill: color("good") }} />
          </>
        )}
      </g>
    </At>
  );
}
