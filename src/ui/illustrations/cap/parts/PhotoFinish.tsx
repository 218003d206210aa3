/** The race to Bob's replica, frozen at the moment when the winner arrives. */
import {
  At,
  color,
  EDGE,
  Head,
  hueOf,
  SURFACE,
  Text,
  tint,
  useEnvironment,
  type Mood,
} from "../../kit/index.ts";
import { Thing } from "./Things.tsx";

/** The largest gap that a track has room for, in ms. */
const MAX_GAP = 100;

/** Returns how far the write and the read are from the finish, as fractions of a track. */
export const gapsOf = (lead: number): number[] =>
  [-lead, lead].map((ms) => Math.min(1, Math.max(0, ms / MAX_GAP)));

interface PhotoFinishProps {
  readonly value: string;
  /** How many ms before the read the write arrived, or null until both have. */
  readonly lead: number | null;
  readonly length: number;
  readonly isWide: boolean;
  readonly mood: Mood;
}

/** Draws two tracks that run from the origin to a finish line on the right. */
export function PhotoFinish({ value, lead, length, isWide, mood }: PhotoFinishProps) {
  const { isForChild } = useEnvironment();
  const [rowHeight, size] = isWide ? [42, 16] : [32, 13];
  const names = [value, isForChild ? "c2’s question" : "c2’s read"];
  const [first, last] = [9 * size, length - rowHeight / 2 - 4];
  const gaps = lead === null ? [] : gapsOf(lead);
  const square = rowHeight / 4;
  return (
    <>
      {names.map((name, i) => {
        const gap = gaps[i];
        return (
          <At key={i} y={(i - 0.5) * rowHeight}>
            <rect
              y={2 - rowHeight / 2}
              width={length}
              height={rowHeight - 4}
              rx={8}
              style={{ fill: tint("gray", 0.14) }}
            />
            <Text x={8} anchor="start" text={name} size={size} />
            {gap !== undefined && (
              <At x={last - gap * (last - first)}>
                <path
                  d={`M0 0 H${gap * (last - first)}`}
                  strokeWidth={4}
                  strokeDasharray="1 8"
                  style={{ stroke: color("gray") }}
                />
                {i === 0 ? (
                  <>
                    <circle
                      r={0.42 * rowHeight}
                      strokeWidth={2}
                      style={{ fill: SURFACE, stroke: color(hueOf(value)) }}
                    />
                    <Thing value={value} size={0.6 * rowHeight} />
                  </>
                ) : (
                  <Head id="c2" size={0.8 * rowHeight} mood={mood} />
                )}
              </At>
            )}
          </At>
        );
      })}
      <At x={length} y={-rowHeight}>
        <rect width={2 * square} height={2 * rowHeight} style={{ fill: SURFACE, stroke: EDGE }} />
        {Array.from({ length: 8 }, (_, i) => (
          <rect
            key={i}
            x={(i % 2) * square}
            y={i * square}
            width={square}
            height={square}
            style={{ fill: EDGE }}
          />
        ))}
      </At>
    </>
  );
}
