import { along, Chip, Emblem, Handle, useEnvironment, type Point } from "../../kit/index.ts";

/** The service that each option of the first question in final-challenge.md slows down. */
export const SLOWED = ["car", "hotel", "flight"];

interface SnailProps {
  readonly from: Point;
  readonly to: Point;
  readonly size: number;
  readonly hasLabel: boolean;
}

/** Draws the final challenge's slow request on its wire. The slower it is, the farther it is from the service. */
export function Snail({ from, to, size, hasLabel }: SnailProps) {
  const dial = useEnvironment().dialFor("snail");
  if (!dial) return null;
  const at = (option: number): Point => along(from, to, 0.62 - 0.15 * option);
  const [x, y] = at(dial.value);
  return (
    <>
      <Emblem name="snail" x={x - 0.6 * size} y={y - 4} size={size} />
      {hasLabel && (
        <Chip
          x={x + 16}
          y={y}
          anchor="start"
          text={`${size > 36 ? "takes " : ""}${dial.format(dial.value)}`}
          hue="orange"
        />
      )}
      <Handle setting="snail" at={at} />
    </>
  );
}
