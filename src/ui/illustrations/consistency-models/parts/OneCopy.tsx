/** The parts of a puzzle's timeline: the value of a single copy over time, and the operations around it. */
import { color, Head, hueOf, Mark, SURFACE, Text, tint, type Mood } from "../../kit/index.ts";

/** The end of the timeline, in tenths of a second. */
export const END = 25;

interface OneCopyProps {
  /** When the copy gets each value, in order. */
  readonly changes: readonly { readonly at: number; readonly day: string }[];
  readonly xOf: (moment: number) => number;
  readonly y: number;
  /** The font size. The strip is 2.6 times as high. */
  readonly size: number;
}

export function OneCopy({ changes, xOf, y, size }: OneCopyProps) {
  return (
    <>
      <Text x={1.9 * size} y={y} text={"One\ncopy"} size={size} />
      {changes.map(({ at, day }, i) => {
        const length = xOf(changes[i + 1]?.at ?? END) - xOf(at);
        return (
          <g key={day}>
            <rect
              x={xOf(at)}
              y={y - 1.3 * size}
              width={length}
              height={2.6 * size}
              style={{ fill: tint(day === "empty" ? "gray" : hueOf(day), 0.5) }}
            />
            {length > 2.2 * size && <Text x={xOf(at) + length / 2} y={y} text={day} size={size} />}
          </g>
        );
      })}
    </>
  );
}

interface GuestProps extends Readonly<Record<"y" | "size", number>> {
  readonly id: string;
  readonly mood: Mood;
}

/** Labels a client's row. */
export function Guest({ id, mood, y, size }: GuestProps) {
  return (
    <>
      <Head id={id} mood={mood} x={1.9 * size} y={y - 0.5 * size} size={2.2 * size} />
      <Text x={1.9 * size} y={y + 1.3 * size} text={id} size={Math.min(size, 17)} />
    </>
  );
}

interface BarProps extends Readonly<Record<"left" | "right" | "y" | "size", number>> {
  readonly day: string;
  /** Whether a read matches the copy. A write leaves it out. */
  readonly isMatch?: boolean | undefined;
}

/** Draws an operation from its request to its response. */
export function Bar({ left, right, y, size, day, isMatch }: BarProps) {
  const isWrite = isMatch === undefined;
  return (
    <>
      <rect
        x={left}
        y={y - 1.4 * size}
        width={right - left}
        height={2.8 * size}
        rx={8}
        strokeWidth={2.5}
        style={{ fill: isWrite ? tint(hueOf(day), 0.3) : SURFACE, stroke: color(hueOf(day)) }}
      />
      <Text
        x={(left + right) / 2}
        y={y}
        text={`${isWrite ? "write" : "read"} ${day}`}
        size={size}
      />
      {!isWrite && (
        <Mark kind={isMatch ? "check" : "cross"} x={right} y={y + 1.2 * size} size={1.4 * size} />
      )}
    </>
  );
}
